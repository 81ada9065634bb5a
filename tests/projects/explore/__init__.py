"""What `quicksand explore` must show, in copies of the shop and of the starter project."""
