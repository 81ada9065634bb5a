# Amends infra/quicksand/drill/drills/partition-stuck.yml.
roles: {subscriber: notification}
alerts: [PartitionWithoutHolder, PartitionSkew]
recovery: 30
stand_in: true
