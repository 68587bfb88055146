# Starts a node: containerd, kubelet and CoreDNS.

# Create kubelet's parent cgroups. cgroup v1 has one hierarchy per controller.
groups=/sys/fs/cgroup
if [ -f $groups/cgroup.controllers ]; then
  sed -e 's/ / +/g' -e 's/^/+/' < $groups/cgroup.controllers > $groups/cgroup.subtree_control
  mkdir -p "$groups/$CGROUP"
else
  for controller in "$groups"/*/; do mkdir -p "$controller$CGROUP"; done
  for file in cpuset.cpus cpuset.mems; do cat "$groups/cpuset/$file" > "$groups/cpuset/$CGROUP/$file"; done
fi

# Mount files with the expected values over these sysctls. Otherwise, kubelet would change them for the whole machine.
for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
  kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
  shown=/run/${setting##*/}
  echo "${setting#*=}" > "$shown"
  mount --bind "$shown" "/proc/sys/${setting%=*}"
done

# Each node serves DNS to its pods, like NodeLocal DNSCache, so names resolve while the control plane is down.
ip address add 169.254.20.10/32 dev lo
# Prevents a routing loop through the switch for unassigned pod addresses.
ip route add unreachable "$PODS"
mkdir /run/cni
sed "s|PODS|$PODS|" /run/machine/cni.json > /run/cni/pods.conflist

keep containerd containerd --config /run/machine/containerd.toml &
keep coredns coredns -conf /run/machine/Corefile &
keep kubelet kubelet --kubeconfig=/run/cluster/kubeconfig --config=/run/machine/kubelet.yaml \
  --node-ip="$ADDRESS" --node-labels="topology.kubernetes.io/zone=$ZONE" --cgroup-root="/$CGROUP" &
