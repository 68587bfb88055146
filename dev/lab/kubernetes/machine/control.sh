# Starts the Kubernetes control plane and the cloud provider stub.
cluster=/run/cluster
keep etcd etcd --logger=zap --data-dir=/var/lib/etcd --unsafe-no-fsync &
keep kube-apiserver kube-apiserver \
  --etcd-servers=http://127.0.0.1:2379 \
  --advertise-address="$ADDRESS" \
  --service-cluster-ip-range=10.96.0.0/16 \
  --tls-cert-file=$cluster/cluster.crt --tls-private-key-file=$cluster/cluster.key \
  --token-auth-file=$cluster/tokens.csv \
  --authorization-mode=RBAC \
  --service-account-issuer=https://kubernetes.default.svc.cluster.local \
  --service-account-key-file=$cluster/cluster.crt --service-account-signing-key-file=$cluster/cluster.key \
  --kubelet-preferred-address-types=InternalIP \
  --allow-privileged &
keep kube-controller-manager kube-controller-manager --kubeconfig=$cluster/kubeconfig --leader-elect=false \
  --use-service-account-credentials --root-ca-file=$cluster/cluster.crt \
  --service-account-private-key-file=$cluster/cluster.key &
keep kube-scheduler kube-scheduler --kubeconfig=$cluster/kubeconfig --leader-elect=false &
keep cloud env NODE_EXTRA_CA_CERTS=$cluster/cluster.crt node /run/machine/cloud.mjs &
