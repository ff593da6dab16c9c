# One name for all pods of processes, ready or not: `onehall doctor` and the Platform page ask each of them.
apiVersion: v1
kind: Service
metadata:
  name: processes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    onehall: process
  ports:
    - name: status
      port: 8001
      targetPort: 8001
