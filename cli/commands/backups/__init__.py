"""The checks of a backup and the steps of a restore, shared by local platforms, Compose and Kubernetes."""
