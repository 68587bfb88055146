# A node: containers, kubelet, and the cluster's names.

# The groups that kubelet's own is made in; version 1 has one tree for each controller.
groups=/sys/fs/cgroup
if [ -f $groups/cgroup.controllers ]; then
  sed -e 's/ / +/g' -e 's/^/+/' < $groups/cgroup.controllers > $groups/cgroup.subtree_control
  mkdir -p "$groups/$CGROUP"
else
  for controller in "$groups"/*/; do mkdir -p "$controller$CGROUP"; done
  for file in cpuset.cpus cpuset.mems; do cat "$groups/cpuset/$file" > "$groups/cpuset/$CGROUP/$file"; done
fi

# kubelet sets these for the whole machine, unless it finds them so.
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
  shown=/run/${setting##*/}
  echo "${setting#*=}" > "$shown"
  mount --bind "$shown" "/proc/sys/${setting%=*}"
done

# Every node answers its own pods, as with Kubernetes' NodeLocal DNSCache: names work while the control plane is away.
ip address add 169.254.20.10/32 dev lo
# An address without a pod would go to the switch and back.
ip route add unreachable "$PODS"
mkdir /run/cni
sed "s|PODS|$PODS|" /run/machine/cni.json > /run/cni/pods.conflist

keep containerd containerd --config /run/machine/containerd.toml &
keep coredns coredns -conf /run/machine/Corefile &
keep kubelet kubelet --kubeconfig=/run/cluster/kubeconfig --config=/run/machine/kubelet.yaml \
  --node-ip="$ADDRESS" --node-labels="topology.kubernetes.io/zone=$ZONE" --cgroup-root="/$CGROUP" &
