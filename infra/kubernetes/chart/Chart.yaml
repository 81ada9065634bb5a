# Generated from quicksand.toml by `quicksand generate`.
{apiVersion: v2, name: quicksand, description: 'The services of quicksand with their edge, servers and monitoring', version: 2.0.0,
  kubeVersion: '>=1.31.0-0'}
