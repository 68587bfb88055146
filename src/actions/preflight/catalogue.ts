/** The description of a check, for the documentation. */
export interface PreflightCheck {
  /** The condition under which the check passes. */
  readonly passes: string;
  /** The condition under which the check warns instead of failing. */
  readonly warns?: string;
}

/** The common server preflight checks by name, in execution order. */
export const checks = {
  ssh: {
    passes: "the login succeeds, the server presents its pinned host key, and the connection is stable",
  },
  system: { passes: "the server runs Linux, of any distribution, and has bash and the standard commands" },
  architecture: { passes: "the CPU matches `servers.NAME.arch`" },
  "processor level": {
    passes:
      "if `servers.NAME.arch` specifies an Arm architecture version (such as `arm64-v8.2`), every CPU supports it",
  },
  cpus: {
    passes:
      "the server has at least `servers.NAME.cpus` CPUs (default: what its services reserve, and the highest `cpuLimit`)",
  },
  memory: {
    passes:
      "the server has at least `servers.NAME.memory` (default: what its services and the system need), with a 7 % tolerance for firmware",
  },
  "disk size": {
    passes:
      "Docker's data file system is at least `servers.NAME.disk` (default: what its services need), with a 7 % tolerance",
  },
  "disk writable": {
    passes: "Docker's data file system and the data directories are not read-only. Shown only if it fails",
  },
  "disk free": {
    passes:
      "the disk has the free space that the tier requires. On servers that run a vendor package or already hold the stack's data, the threshold is 15 % of the disk instead",
    warns: "less than 15 % is free on a disk with the stack's data (fails below 5 %)",
  },
  "disk inodes": {
    passes:
      "15 % of the inodes of each data disk are free. A disk without inodes is full, whatever its free space",
    warns: "at least 5 % are free",
  },
  "image disk": {
    passes:
      "15 % is free for the containerd image store, the default since Docker 29. Shown only if it is outside Docker's data file system",
    warns: "less is free (fails below 5 %), or the server runs a vendor package",
  },
  "data directory": {
    passes:
      "each configured directory for data outside Docker's data-root exists, and 15 % of its file system is free",
    warns: "less than 15 % is free (fails below 5 %)",
  },
  clock: {
    passes:
      "the server's clock is within 1 s of the local clock (a server whose clock is behind rejects new certificates as not yet valid)",
    warns: "the clocks differ by 1 to 5 s (fails above 5 s)",
  },
  "login shell": {
    passes: "the SSH user's shell prints nothing to standard output before it runs a command",
  },
  login: {
    passes: "the SSH user is root. For other users, the `sudo` and `docker group` checks apply instead",
  },
  sudo: { passes: "the user may run a shell with `sudo -n`" },
  "docker group": {
    passes:
      "the user can access Docker's socket, or will be added to the `docker` group (both are equivalent to root)",
  },
  "ssh TCP forwarding": { passes: "sshd forwards TCP connections" },
  "ssh socket forwarding": {
    passes: "sshd forwards Unix sockets (checked if its configuration is readable)",
  },
  engine: {
    passes:
      "a supported version of Docker Engine and its client are installed, or installable with apt, dnf or `docker.archive`",
    warns:
      "Docker Engine is older than 20.10.10, or it is not installed and the package manager has no package lists to check",
  },
  "kernel module": {
    passes:
      "Docker Engine is running, or the kernel has the module `xt_addrtype`, which it needs to start. Shown only if it fails",
  },
  "docker API": { passes: "if Docker Engine is running, its API responds to the SSH user" },
  limit: {
    passes:
      "the engine can give each container its limit of open files (`overrides.NAME.openFiles`), and the other `ulimits` of a vendor's package",
    warns: "the limits cannot be read",
  },
  "engine settings": {
    passes:
      "the engine admits containers on the host's network, has no user namespace, enforces memory limits and any `cpuLimit`, and isolates and routes its bridge networks",
    warns: "the server already runs the stack, or only memory limits or IP forwarding are off",
  },
  "docker proxy": {
    passes: "if Docker Engine has an HTTP proxy, its `NO_PROXY` covers the stack's registry",
    warns: "the registry is not covered, but the server already runs the stack",
  },
  image: {
    passes:
      "the engine can read the manifest of each image that it has yet to pull, within the registry's rate limit; the base images of builds are not checked",
    warns: "the request fails for an unknown reason, or `check` needs a password that is a Pulumi secret",
  },
  "listen address": {
    passes: "`servers.NAME.listenAddress`, which defaults to `address`, is on one of the server's interfaces",
    warns: "the server cannot reach its own `address`, as behind NAT without hairpinning",
  },
  "source address": {
    passes:
      "if other members compare the source of a connection with its certificate, as in an ensemble with TLS, the server's connections to them come from its `address`. Not checked behind NAT, or without the command `ip`",
    warns: "the server already runs the stack",
  },
  claim: { passes: "the server is not owned by a stack with the same name in another Pulumi state" },
  port: {
    passes: "each planned port is free, or used by that service's own container",
    warns: "`ss` is not installed on the server",
  },
  container: { passes: "the planned container names are not used by unmanaged containers" },
  volume: {
    passes:
      "the planned volume names are not used by unmanaged volumes or by another network, and immutable settings match the existing data",
  },
  "docker network": {
    passes:
      "a planned bridge network overlaps no route or other Docker network, and its name is free or owned by this stack",
  },
  reach: {
    passes:
      "every port of another server that this server's services connect to refuses a connection, or accepts one and receives large packets",
    warns: "only ports that Docker will publish are blocked",
  },
} as const satisfies Readonly<Record<string, PreflightCheck>>;

/** All cluster preflight checks by name. */
export const clusterChecks = {
  context: {
    passes:
      "the context is in the kubeconfig and its API server responds. If the context has changed, the new cluster must contain the same network",
  },
  kubernetes: {
    passes: "the cluster runs the tested version, 1.34",
    warns: "the cluster runs another version, 1.30 or later",
  },
  namespace: {
    passes:
      "the namespace exists or will be created, no other network owns it, and the planned names are not used by unmanaged objects",
  },
  rights: { passes: "the operator has the RBAC permissions that the Pulumi program and the commands need" },
  admission: {
    passes:
      "a dry run of every object and pod passes admission control (Pod Security, LimitRanges, admission policies and webhooks)",
    warns:
      "the rejected object exists and does not change, or the namespace does not exist yet and the dry run failed in the namespace `default`",
  },
  nodes: {
    passes:
      "the cluster has one node for each member of the largest quorum, without taints that the pods do not tolerate",
    warns:
      "there are too few nodes, their total capacity is too small, too few are large enough for a pod, or listing nodes is forbidden. An autoscaler may add nodes, so this check never fails",
  },
  "storage class": {
    passes:
      "the storage class exists, and either provisions volumes dynamically or has enough available volumes",
    warns: "the CSI driver is not registered, or listing storage classes is forbidden",
  },
  "volume size": {
    passes: "no volume would shrink, and a volume grows only if its storage class allows expansion",
  },
  "volume claim": { passes: "no PersistentVolumeClaim is being deleted" },
  quota: { passes: "each ResourceQuota has enough capacity for all objects, including injected containers" },
  "pull secret": {
    passes: "each Secret in `cluster.pullSecrets` exists and holds registry credentials",
    warns: "the namespace does not exist yet",
  },
  egress: {
    passes: "no other NetworkPolicy restricts the pods' egress, or `cluster.restrictEgress` is set",
    warns: "other policies may allow enough egress, or an injected container has none",
  },
  "network policies": {
    passes:
      "outside the trial tier, a NetworkPolicy blocks a connection between two temporary pods. Only `pulumi up` runs this check",
    warns: "the stack is already deployed",
  },
  monitoring: { passes: "if the stack has monitoring, the cluster has the CRDs of the Prometheus Operator" },
  "load balancers": {
    passes: "on k3s, the load balancers that have no address yet have different ports",
    warns: "ServiceLB may be disabled, because `kube-system` shows none of its DaemonSets",
  },
  gateway: {
    passes:
      "if the stack uses `TLSRoute`, the Gateway has a TLS passthrough listener for the stack's namespace",
    warns: "reading the Gateway is forbidden",
  },
} as const satisfies Readonly<Record<string, PreflightCheck>>;

/** The names of the checks, grouped by the module that defines them. Each network type adds its own group. */
export interface CheckNames {
  readonly common: keyof typeof checks | keyof typeof clusterChecks;
}

/** Name of a check. */
export type CheckName = CheckNames[keyof CheckNames];

/** Renders the checks as a Markdown table. */
export function checkTable(of: Readonly<Record<string, PreflightCheck>>): string {
  const rows = Object.entries(of).map(
    ([name, { passes, warns }]) => `| \`${name}\` | ${passes} | ${warns ?? ""} |`,
  );
  return ["| Check | Passes | Warns |", "|-|-|-|", ...rows].join("\n");
}
