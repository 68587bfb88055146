# Plan of pod peer0-org1-example-com-24942, stack kubernetes, from Pulumi.kubernetes.yaml. Made by ./consortium plan.
address: peer0-org1-example-com-24942.fabric.svc
Service:
  selector:
    consortium.pod: peer0-org1-example-com-24942
  ports:
    - name: chaincode
      port: 24942
      targetPort: chaincode
NetworkPolicy:
  podSelector:
    matchLabels:
      consortium.pod: peer0-org1-example-com-24942
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - ports:
        - port: 24942
          protocol: TCP
      from:
        - podSelector:
            matchLabels:
              consortium.pod: peer0-org1-example-com
PersistentVolumeClaims: {}
Secret: {}
Deployment:
  automountServiceAccountToken: false
  enableServiceLinks: false
  terminationGracePeriodSeconds: 10
  securityContext:
    runAsNonRoot: true
    runAsUser: 1000
    runAsGroup: 1000
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile:
      type: RuntimeDefault
  affinity:
    podAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              consortium.pod: peer0-org1-example-com
  containers:
    - image: .cache/images/mycc.tar
      imagePullPolicy: Never
      resources:
        requests:
          cpu: 125m
          memory: 128Mi
        limits:
          cpu: 250m
          memory: 128Mi
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities:
          drop:
            - ALL
      name: chaincode
      env:
        - name: CHAINCODE_ID
          value: mycc_1.0:3eb12954a7646960167e0b3c0d39d3a7732a5f86811ca381f7294e41e8fa5f0e
        - name: CHAINCODE_SERVER_ADDRESS
          value: 0.0.0.0:24942
        - name: CORE_CHAINCODE_ID_NAME
          value: mycc_1.0:3eb12954a7646960167e0b3c0d39d3a7732a5f86811ca381f7294e41e8fa5f0e
        - name: CORE_PEER_LOCALMSPID
          value: Org1MSP
        - name: HOME
          value: /tmp
      ports:
        - name: chaincode
          containerPort: 24942
      readinessProbe:
        tcpSocket:
          port: chaincode
        periodSeconds: 3
        timeoutSeconds: 3
      volumeMounts:
        - name: scratch
          mountPath: /tmp
          subPath: chaincode/tmp
  volumes:
    - name: scratch
      emptyDir: {}
