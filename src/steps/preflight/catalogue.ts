/** The description of a check, for the documentation. */
export interface PreflightCheck {
  /** The condition to pass. */
  readonly passes: string;
  /** The condition for a warning only. */
  readonly warns?: string;
}

/** The common server preflight checks by name, in execution order. */
export const checks = {
  ssh: {
    passes: "the login succeeds, the server presents its pinned host key, and the connection is stable",
  },
  system: { passes: "Debian or Ubuntu" },
  architecture: { passes: "the CPU matches `servers.NAME.arch`" },
  "processor level": {
    passes: "if `servers.NAME.arch` names an ARM level, every CPU has that level or a later one",
  },
  processors: { passes: "at least `servers.NAME.cpus`" },
  memory: { passes: "at least `servers.NAME.memory`, with a 7 % tolerance for firmware" },
  "disk size": { passes: "Docker's data file system is at least `servers.NAME.disk`, with a 7 % tolerance" },
  "disk free": {
    passes:
      "enough space for the tier's data; 15 % free if the stack already has data there, or if the requirement is for the whole disk",
    warns: "less than 15 % is free on a disk with the stack's data (fails below 5 %)",
  },
  clock: {
    passes: "within 1 s of this machine's clock, because certificates are valid from their creation",
    warns: "1 to 5 s off (fails above 5 s)",
  },
  login: { passes: "root, which needs no further privileges; for other users see `sudo` and `docker group`" },
  sudo: { passes: "the user may run a shell with `sudo -n`" },
  "docker group": { passes: "the user is a member, which is equivalent to root" },
  "ssh TCP forwarding": { passes: "sshd forwards TCP connections" },
  "ssh socket forwarding": {
    passes: "sshd forwards Unix sockets (checked if its configuration is readable)",
  },
  engine: {
    passes: "a supported version of Docker Engine is running, installed or installable",
    warns: "Docker Engine is not installed, and apt has no package lists to check",
  },
  "docker API": { passes: "if Docker Engine is running, its API responds to the SSH user" },
  claim: { passes: "no other Pulumi state has claimed the server for a stack of this name" },
  port: {
    passes: "each planned port is free, or used by that service's own container",
    warns: "`ss` is not installed on the server",
  },
  container: { passes: "no unmanaged container has a planned name" },
  volume: {
    passes:
      "no unmanaged volume or volume of another network has a planned name, and frozen values match the data",
  },
  "docker network": {
    passes:
      "a planned bridge network overlaps no route or other Docker network, and its name is free or owned by this stack",
  },
  reach: { passes: "the servers that its services connect to are reachable on their SSH port" },
} as const satisfies Readonly<Record<string, PreflightCheck>>;

/** All cluster preflight checks by name. */
export const clusterChecks = {
  context: {
    passes:
      "the context is in the kubeconfig and its API server responds; a changed context contains the same network",
  },
  kubernetes: { passes: "version 1.34, which is tested", warns: "any other version from 1.30 on" },
  namespace: {
    passes:
      "it exists or will be created, and holds no other network and no unmanaged object with a planned name",
  },
  rights: { passes: "the operator has the RBAC permissions that the Pulumi program and the commands need" },
  admission: { passes: "pod security, limit ranges and policies admit a pod of each role, in a dry run" },
  nodes: {
    passes: "one for each member of the largest quorum",
    warns: "their total capacity is too small, or listing them is forbidden",
  },
  "storage class": {
    passes: "it exists, and provisions volumes or has enough available ones",
    warns: "its driver is not registered, or listing classes is forbidden",
  },
  "volume size": { passes: "no volume would shrink, or grow where its class does not allow it" },
  "volume claim": { passes: "no PersistentVolumeClaim is being deleted" },
  quota: { passes: "it has enough capacity for the pods and claims" },
  gateway: {
    passes: "for `TLSRoute`: it has a TLS passthrough listener for the stack's namespace",
    warns: "reading it is forbidden",
  },
} as const satisfies Readonly<Record<string, PreflightCheck>>;

/** The names of the checks, by owner. A network type adds its own. */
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
