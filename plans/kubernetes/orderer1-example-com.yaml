# Plan of pod orderer1-example-com, stack kubernetes, from Pulumi.kubernetes.yaml. Made by ./consortium plan.
address: orderer1-example-com.fabric.svc
outside:
  type: LoadBalancer
  annotations: {}
Service:
  selector:
    consortium.pod: orderer1-example-com
  publishNotReadyAddresses: true
  ports:
    - name: grpc
      port: 7050
      targetPort: grpc
NetworkPolicy:
  podSelector:
    matchLabels:
      consortium.pod: orderer1-example-com
  policyTypes:
    - Ingress
  ingress:
    - ports:
        - port: 7050
          protocol: TCP
PersistentVolumeClaims:
  kubernetes-orderer1-example-com-ledger:
    accessModes:
      - ReadWriteOnce
    resources:
      requests:
        storage: 1Gi
Secret:
  etc_hyperledger_orderer_msp_config.yaml: 0644 sha256:1b78d5d3590d34113e964a69d11b0dd96996886d05d939ef26a5db1f6f19fe1d
  etc_hyperledger_orderer_msp_cacerts_ca.pem: 0644 certificate:OrdererOrg/ca
  etc_hyperledger_orderer_msp_tlscacerts_tlsca.pem: 0644 certificate:OrdererOrg/tlsca
  etc_hyperledger_orderer_msp_signcerts_cert.pem: 0644 certificate:orderer1.example.com/msp/cert
  etc_hyperledger_orderer_msp_keystore_key.pem: 0600 secret:orderer1.example.com/msp/key
  etc_hyperledger_orderer_tls_ca.crt: 0644 certificate:OrdererOrg/tlsca
  etc_hyperledger_orderer_tls_server.crt: 0644 certificate:orderer1.example.com/tls/cert
  etc_hyperledger_orderer_tls_server.key: 0600 secret:orderer1.example.com/tls/key
  etc_hyperledger_orderer_tls_admin-ca.crt: 0644 certificate:OrdererOrg/adminca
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
              consortium.quorum: orderers
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            topologyKey: topology.kubernetes.io/zone
            labelSelector:
              matchLabels:
                consortium.quorum: orderers
    podAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 50
          podAffinityTerm:
            topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels:
                consortium.serves: orderer1-example-com
  initContainers:
    - image: .cache/images/fabric-orderer.tar
      imagePullPolicy: Never
      resources:
        requests:
          cpu: 125m
          memory: 256Mi
        limits:
          cpu: 250m
          memory: 256Mi
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities:
          drop:
            - ALL
      name: prepare-orderer
      command:
        - sh
        - -c
        - |-
          set -e
          [ -z "$FILLED_0" ] || ls -A /var/hyperledger/production/orderer | grep -q . || { echo '/var/hyperledger/production/orderer has held data and is empty'; exit 3; }
      env:
        - name: FILLED_0
          valueFrom:
            configMapKeyRef:
              name: consortium-records
              key: filled.kubernetes-orderer1-example-com-ledger
              optional: true
      volumeMounts:
        - name: orderer-0
          mountPath: /var/hyperledger/production/orderer
          subPath: data
        - name: scratch
          mountPath: /scratch
  containers:
    - image: .cache/images/fabric-orderer.tar
      imagePullPolicy: Never
      resources:
        requests:
          cpu: 125m
          memory: 256Mi
        limits:
          cpu: 250m
          memory: 256Mi
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities:
          drop:
            - ALL
      name: orderer
      env:
        - name: FABRIC_LOGGING_SPEC
          value: info
        - name: HOME
          value: /tmp
        - name: ORDERER_ADMIN_LISTENADDRESS
          value: 127.0.0.1:7053
        - name: ORDERER_ADMIN_TLS_CERTIFICATE
          value: /etc/hyperledger/orderer/tls/server.crt
        - name: ORDERER_ADMIN_TLS_CLIENTAUTHREQUIRED
          value: "true"
        - name: ORDERER_ADMIN_TLS_CLIENTROOTCAS
          value: "[/etc/hyperledger/orderer/tls/admin-ca.crt]"
        - name: ORDERER_ADMIN_TLS_ENABLED
          value: "true"
        - name: ORDERER_ADMIN_TLS_PRIVATEKEY
          value: /etc/hyperledger/orderer/tls/server.key
        - name: ORDERER_CHANNELPARTICIPATION_ENABLED
          value: "true"
        - name: ORDERER_CONSENSUS_SNAPDIR
          value: /var/hyperledger/production/orderer/etcdraft/snapshot
        - name: ORDERER_CONSENSUS_WALDIR
          value: /var/hyperledger/production/orderer/etcdraft/wal
        - name: ORDERER_FILELEDGER_LOCATION
          value: /var/hyperledger/production/orderer
        - name: ORDERER_GENERAL_BOOTSTRAPMETHOD
          value: none
        - name: ORDERER_GENERAL_LISTENADDRESS
          value: 0.0.0.0
        - name: ORDERER_GENERAL_LISTENPORT
          value: "7050"
        - name: ORDERER_GENERAL_LOCALMSPDIR
          value: /etc/hyperledger/orderer/msp
        - name: ORDERER_GENERAL_LOCALMSPID
          value: OrdererMSP
        - name: ORDERER_GENERAL_TLS_CERTIFICATE
          value: /etc/hyperledger/orderer/tls/server.crt
        - name: ORDERER_GENERAL_TLS_ENABLED
          value: "true"
        - name: ORDERER_GENERAL_TLS_PRIVATEKEY
          value: /etc/hyperledger/orderer/tls/server.key
        - name: ORDERER_GENERAL_TLS_ROOTCAS
          value: "[/etc/hyperledger/orderer/tls/ca.crt]"
        - name: ORDERER_METRICS_PROVIDER
          value: prometheus
        - name: ORDERER_OPERATIONS_LISTENADDRESS
          value: 0.0.0.0:8443
      ports:
        - name: grpc
          containerPort: 7050
        - name: admin
          containerPort: 7053
        - name: operations
          containerPort: 8443
      readinessProbe:
        httpGet:
          port: operations
          path: /version
        initialDelaySeconds: 20
        periodSeconds: 3
        timeoutSeconds: 3
      volumeMounts:
        - name: orderer-0
          mountPath: /var/hyperledger/production/orderer
          subPath: data
        - name: scratch
          mountPath: /tmp
          subPath: orderer/tmp
        - name: files
          mountPath: /etc/hyperledger/orderer/msp/config.yaml
          subPath: etc_hyperledger_orderer_msp_config.yaml
          readOnly: true
        - name: files
          mountPath: /etc/hyperledger/orderer/msp/cacerts/ca.pem
          subPath: etc_hyperledger_orderer_msp_cacerts_ca.pem
          readOnly: true
        - name: files
          mountPath: /etc/hyperledger/orderer/msp/tlscacerts/tlsca.pem
          subPath: etc_hyperledger_orderer_msp_tlscacerts_tlsca.pem
          readOnly: true
        - name: files
          mountPath: /etc/hyperledger/orderer/msp/signcerts/cert.pem
          subPath: etc_hyperledger_orderer_msp_signcerts_cert.pem
          readOnly: true
        - name: files
          mountPath: /etc/hyperledger/orderer/msp/keystore/key.pem
          subPath: etc_hyperledger_orderer_msp_keystore_key.pem
          readOnly: true
        - name: files
          mountPath: /etc/hyperledger/orderer/tls/ca.crt
          subPath: etc_hyperledger_orderer_tls_ca.crt
          readOnly: true
        - name: files
          mountPath: /etc/hyperledger/orderer/tls/server.crt
          subPath: etc_hyperledger_orderer_tls_server.crt
          readOnly: true
        - name: files
          mountPath: /etc/hyperledger/orderer/tls/server.key
          subPath: etc_hyperledger_orderer_tls_server.key
          readOnly: true
        - name: files
          mountPath: /etc/hyperledger/orderer/tls/admin-ca.crt
          subPath: etc_hyperledger_orderer_tls_admin-ca.crt
          readOnly: true
  volumes:
    - name: scratch
      emptyDir: {}
    - name: files
      secret:
        secretName: orderer1-example-com
        defaultMode: 288
    - name: orderer-0
      persistentVolumeClaim:
        claimName: kubernetes-orderer1-example-com-ledger
