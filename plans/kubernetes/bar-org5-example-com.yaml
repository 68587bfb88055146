# Plan of pod bar-org5-example-com, stack kubernetes, from Pulumi.kubernetes.yaml. Made by ./consortium plan.
address: bar-org5-example-com.fabric.svc
outside:
  type: LoadBalancer
  annotations: {}
Service:
  selector:
    consortium.pod: bar-org5-example-com
  publishNotReadyAddresses: true
  ports:
    - name: grpc
      port: 7051
      targetPort: grpc
NetworkPolicy:
  podSelector:
    matchLabels:
      consortium.pod: bar-org5-example-com
  policyTypes:
    - Ingress
  ingress:
    - ports:
        - port: 7051
          protocol: TCP
PersistentVolumeClaims:
  kubernetes-bar-org5-example-com-ledger:
    accessModes:
      - ReadWriteOnce
    resources:
      requests:
        storage: 1Gi
Secret:
  etc_hyperledger_peer_msp_config.yaml: 0644 sha256:1b78d5d3590d34113e964a69d11b0dd96996886d05d939ef26a5db1f6f19fe1d
  etc_hyperledger_peer_msp_cacerts_ca.pem: 0644 certificate:Org5/ca
  etc_hyperledger_peer_msp_tlscacerts_tlsca.pem: 0644 certificate:Org5/tlsca
  etc_hyperledger_peer_msp_signcerts_cert.pem: 0644 certificate:bar.org5.example.com/msp/cert
  etc_hyperledger_peer_msp_keystore_key.pem: 0600 secret:bar.org5.example.com/msp/key
  etc_hyperledger_peer_tls_ca.crt: 0644 certificate:Org5/tlsca
  etc_hyperledger_peer_tls_server.crt: 0644 certificate:bar.org5.example.com/tls/cert
  etc_hyperledger_peer_tls_server.key: 0600 secret:bar.org5.example.com/tls/key
StatefulSet:
  automountServiceAccountToken: false
  enableServiceLinks: false
  terminationGracePeriodSeconds: 30
  securityContext:
    runAsNonRoot: true
    runAsUser: 1000
    runAsGroup: 1000
    fsGroup: 1000
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile:
      type: RuntimeDefault
  affinity:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              consortium.quorum: peers-org5
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            topologyKey: topology.kubernetes.io/zone
            labelSelector:
              matchLabels:
                consortium.quorum: peers-org5
    podAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 50
          podAffinityTerm:
            topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels:
                consortium.serves: bar-org5-example-com
  initContainers:
    - image: .cache/images/fabric-peer.tar
      imagePullPolicy: Never
      resources:
        requests:
          cpu: 250m
          memory: 512Mi
        limits:
          cpu: 500m
          memory: 512Mi
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities:
          drop:
            - ALL
      name: prepare-peer
      command:
        - sh
        - -c
        - |-
          set -e
          [ -z "$FILLED_0" ] || ls -A /var/hyperledger/production | grep -q . || { echo '/var/hyperledger/production has held data and is empty'; exit 3; }
      env:
        - name: FILLED_0
          valueFrom:
            configMapKeyRef:
              name: consortium-records
              key: filled.kubernetes-bar-org5-example-com-ledger
              optional: true
      volumeMounts:
        - name: peer-0
          mountPath: /var/hyperledger/production
          subPath: data
        - name: scratch
          mountPath: /scratch
  containers:
    - image: .cache/images/fabric-peer.tar
      imagePullPolicy: Never
      resources:
        requests:
          cpu: 250m
          memory: 512Mi
        limits:
          cpu: 500m
          memory: 512Mi
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities:
          drop:
            - ALL
      name: peer
      args:
        - peer
        - node
        - start
      env:
        - name: CHAINCODE_AS_A_SERVICE_BUILDER_CONFIG
          value: '{"chaincodeHost":"bar-org5-example-com"}'
        - name: CORE_METRICS_PROVIDER
          value: prometheus
        - name: CORE_OPERATIONS_LISTENADDRESS
          value: 0.0.0.0:9443
        - name: CORE_PEER_ADDRESS
          value: bar-org5-example-com.fabric.svc:7051
        - name: CORE_PEER_CHAINCODEADDRESS
          value: 127.0.0.1:7052
        - name: CORE_PEER_CHAINCODELISTENADDRESS
          value: 127.0.0.1:7052
        - name: CORE_PEER_GOSSIP_BOOTSTRAP
          value: bar-org5-example-com.fabric.svc:7051
        - name: CORE_PEER_GOSSIP_ENDPOINT
          value: bar-org5-example-com.fabric.svc:7051
        - name: CORE_PEER_GOSSIP_EXTERNALENDPOINT
          value: bar-org5-example-com.fabric.svc:7051
        - name: CORE_PEER_GOSSIP_ORGLEADER
          value: "true"
        - name: CORE_PEER_GOSSIP_STATE_ENABLED
          value: "false"
        - name: CORE_PEER_GOSSIP_USELEADERELECTION
          value: "false"
        - name: CORE_PEER_ID
          value: bar.org5.example.com
        - name: CORE_PEER_LISTENADDRESS
          value: 0.0.0.0:7051
        - name: CORE_PEER_LOCALMSPID
          value: Org5MSP
        - name: CORE_PEER_MSPCONFIGPATH
          value: /etc/hyperledger/peer/msp
        - name: CORE_PEER_TLS_CERT_FILE
          value: /etc/hyperledger/peer/tls/server.crt
        - name: CORE_PEER_TLS_ENABLED
          value: "true"
        - name: CORE_PEER_TLS_KEY_FILE
          value: /etc/hyperledger/peer/tls/server.key
        - name: CORE_PEER_TLS_ROOTCERT_FILE
          value: /etc/hyperledger/peer/tls/ca.crt
        - name: CORE_VM
          value: none
        - name: CORE_VM_ENDPOINT
        - name: FABRIC_LOGGING_SPEC
          value: info
        - name: HOME
          value: /tmp
      ports:
        - name: grpc
          containerPort: 7051
        - name: chaincode
          containerPort: 7052
        - name: operations
          containerPort: 9443
      readinessProbe:
        httpGet:
          port: operations
          path: /healthz
        initialDelaySeconds: 20
        periodSeconds: 3
        timeoutSeconds: 3
      volumeMounts:
        - name: peer-0
          mountPath: /var/hyperledger/production
          subPath: data
        - name: scratch
          mountPath: /tmp
          subPath: peer/tmp
        - name: files
          mountPath: /etc/hyperledger/peer/msp/config.yaml
          subPath: etc_hyperledger_peer_msp_config.yaml
          readOnly: true
        - name: files
          mountPath: /etc/hyperledger/peer/msp/cacerts/ca.pem
          subPath: etc_hyperledger_peer_msp_cacerts_ca.pem
          readOnly: true
        - name: files
          mountPath: /etc/hyperledger/peer/msp/tlscacerts/tlsca.pem
          subPath: etc_hyperledger_peer_msp_tlscacerts_tlsca.pem
          readOnly: true
        - name: files
          mountPath: /etc/hyperledger/peer/msp/signcerts/cert.pem
          subPath: etc_hyperledger_peer_msp_signcerts_cert.pem
          readOnly: true
        - name: files
          mountPath: /etc/hyperledger/peer/msp/keystore/key.pem
          subPath: etc_hyperledger_peer_msp_keystore_key.pem
          readOnly: true
        - name: files
          mountPath: /etc/hyperledger/peer/tls/ca.crt
          subPath: etc_hyperledger_peer_tls_ca.crt
          readOnly: true
        - name: files
          mountPath: /etc/hyperledger/peer/tls/server.crt
          subPath: etc_hyperledger_peer_tls_server.crt
          readOnly: true
        - name: files
          mountPath: /etc/hyperledger/peer/tls/server.key
          subPath: etc_hyperledger_peer_tls_server.key
          readOnly: true
  volumes:
    - name: scratch
      emptyDir: {}
    - name: files
      secret:
        secretName: bar-org5-example-com
        defaultMode: 288
    - name: peer-0
      persistentVolumeClaim:
        claimName: kubernetes-bar-org5-example-com-ledger
