/**
 * The handling of every key of the Compose specification (as in Docker Compose 5.5.1). This table drives both
 * the reader and docs/reference/wefe-compose-keys.md.
 */

/** The handling of a key. */
export type ComposeKey =
  /** Mapped to the described setting. */
  | { readonly to: string }
  /** Ignored, for the given reason. */
  | { readonly ignored: string }
  /** Rejected, with a reason and a remedy. */
  | { readonly refused: string; readonly remedy: string };

const swarm = { ignored: "only Docker Swarm reads it" } as const;
const ignoredLabels = {
  ignored:
    "the stack sets its own labels, and services cannot read labels because they may not mount the Docker socket",
} as const;
const swarmConfigs = {
  refused: "Docker without Swarm has no configs",
  remedy: "mount the file with `volumes`; mounted files are uploaded with the package",
} as const;
const swarmSecrets = {
  refused: "Docker without Swarm has no secrets",
  remedy: "mount the file with `volumes`",
} as const;
const windows = { refused: "it applies only to Windows", remedy: "remove it" } as const;
const noGpu = {
  refused: "GPUs are not available to containers",
  remedy: "remove this key and use the CPU image; visual federated learning then trains slowly",
} as const;
const fixedAddress = {
  refused: "Docker assigns the container addresses",
  remedy: "remove it and connect to the service by a name in extra_hosts",
} as const;
const notSupported = {
  refused: "no WeFe service is known to need it",
  remedy: "remove it if the service runs without it; otherwise file a feature request",
} as const;
const scheduler = {
  refused: "CPU and I/O scheduling can be controlled only with `cpus`",
  remedy: "use cpus or deploy.resources.limits.cpus",
} as const;
const serverWideSetting = { refused: "it is a server-wide network setting", remedy: "remove it" } as const;

/** Keys by section of the file. */
export const composeKeys = {
  file: {
    version: { ignored: "Compose itself ignores it" },
    name: { ignored: "the stack names containers, networks and volumes" },
    services: { to: "the package's services" },
    networks: { to: "the server's bridge network and its subnet" },
    volumes: { to: "names of data volumes" },
    include: { to: "the services of other files of the package" },
    configs: swarmConfigs,
    secrets: swarmSecrets,
    models: notSupported,
  },
  service: {
    annotations: ignoredLabels,
    attach: { ignored: "containers run detached" },
    blkio_config: scheduler,
    build: { refused: "images are loaded from archives", remedy: "set `image`" },
    cap_add: { to: "capabilities beyond Docker's default" },
    cap_drop: { to: "dropped capabilities" },
    cgroup: notSupported,
    cgroup_parent: notSupported,
    command: { to: "the command; a string is split into words as Compose does" },
    configs: swarmConfigs,
    container_name: {
      to: "an alias of the service. The stack generates the actual container name",
    },
    cpu_count: windows,
    cpu_percent: windows,
    cpu_period: scheduler,
    cpu_quota: scheduler,
    cpu_rt_period: scheduler,
    cpu_rt_runtime: scheduler,
    cpu_shares: scheduler,
    cpus: { to: "the CPU limit" },
    cpuset: scheduler,
    credential_spec: windows,
    depends_on: { to: "the start order (wait until the dependency is started or healthy)" },
    deploy: { to: "limits and restart policy; the other keys apply only to Swarm" },
    develop: { ignored: "only `docker compose watch` reads it" },
    device_cgroup_rules: notSupported,
    devices: { to: "host devices" },
    dns: { to: "name servers" },
    dns_opt: notSupported,
    dns_search: notSupported,
    domainname: notSupported,
    entrypoint: { to: "the entrypoint; a string is split into words as Compose does" },
    env_file: { to: "environment variables, read from files in the package" },
    environment: { to: "environment" },
    expose: { ignored: "services on one network can always reach each other's ports" },
    extends: { to: "the base service, from the same package" },
    external_links: {
      refused: "it links to containers of other projects",
      remedy: "connect to the service by a name in extra_hosts",
    },
    extra_hosts: { to: "host names that the stack resolves to addresses" },
    gpus: noGpu,
    group_add: { to: "the user's supplementary groups" },
    healthcheck: { to: "the container's Docker health check" },
    hostname: { to: "the container's host name" },
    image: { to: "the image, from the package's archives" },
    init: { to: "an init process that reaps children" },
    ipc: notSupported,
    isolation: windows,
    label_file: ignoredLabels,
    labels: ignoredLabels,
    links: {
      refused: "links are a legacy Docker feature",
      remedy: "connect to the service by its name or by a name in extra_hosts",
    },
    logging: {
      ignored: "the stack rotates every container's logs: json-file, five files of 50 MB",
    },
    mac_address: fixedAddress,
    mem_limit: { to: "the memory limit" },
    mem_reservation: {
      ignored: "the tier sets each service's memory",
    },
    mem_swappiness: { ignored: "containers of the stack never swap" },
    memswap_limit: {
      refused: "containers of the stack never swap",
      remedy: "remove it; raise mem_limit if the service needs more memory",
    },
    models: notSupported,
    network_mode: { to: "host network, no network, or Docker's default bridge" },
    networks: { to: "DNS aliases on the server's bridge network" },
    oom_kill_disable: {
      refused: "a service that runs out of memory would hang instead of restarting",
      remedy: "remove it",
    },
    oom_score_adj: notSupported,
    pid: notSupported,
    pids_limit: notSupported,
    platform: { to: "the required server architecture" },
    ports: { to: "ports published on the server, TCP only" },
    post_start: notSupported,
    pre_start: notSupported,
    pre_stop: notSupported,
    privileged: { to: "a privileged container" },
    profiles: {
      refused: "the stack file selects the services",
      remedy: "remove it; list optional services in wefe.members.NAME.optional",
    },
    provider: notSupported,
    pull_policy: { ignored: "images are delivered before anything starts" },
    pull_refresh_after: { ignored: "images are delivered before anything starts" },
    read_only: { to: "a read-only root file system" },
    restart: { to: "validated only: services always restart unless stopped manually; `no` is rejected" },
    runtime: noGpu,
    scale: { to: "validated only: must be 1" },
    secrets: swarmSecrets,
    security_opt: { to: "security options" },
    shm_size: { to: "size of /dev/shm" },
    stdin_open: { to: "an open stdin" },
    stop_grace_period: { to: "time between SIGTERM and SIGKILL" },
    stop_signal: { to: "the stop signal" },
    storage_opt: notSupported,
    sysctls: { to: "kernel settings of the container" },
    tmpfs: { to: "tmpfs mounts" },
    tty: { to: "a terminal" },
    ulimits: { to: "process limits; `nofile` sets the open file limit" },
    use_api_socket: { refused: "the Docker socket grants root on the server", remedy: "remove it" },
    user: { to: "the user that runs the container's process" },
    userns_mode: notSupported,
    uts: notSupported,
    volumes: { to: "content of the package, data volumes, or one of the system's time zone files" },
    volumes_from: {
      refused: "it shares another container's mounts",
      remedy: "list the mounts under `volumes`",
    },
    working_dir: { to: "the working directory" },
  },
  "services.NAME.extends": {
    service: { to: "the base service" },
    file: { to: "the base service's compose file in the package (default: the same file)" },
  },
  "services.NAME.env_file[]": {
    path: { to: "the file" },
    required: { to: "whether the file must exist" },
    format: { to: "`raw`: literal values" },
  },
  "services.NAME.depends_on.NAME": {
    condition: { to: "whether to wait until the dependency is started or healthy" },
    required: { to: "whether the dependency must exist" },
    restart: {
      ignored: "a replaced service keeps its DNS names, so its clients reconnect without a restart",
    },
  },
  "services.NAME.healthcheck": {
    test: { to: "the command" },
    interval: { to: "time between checks (default: 30 s)" },
    timeout: { to: "timeout of a check (default: 30 s)" },
    retries: { to: "consecutive failures before the container is unhealthy (default: 3)" },
    start_period: { to: "initial period during which failures are ignored (default: 0 s)" },
    start_interval: {
      ignored: "this key requires Docker Engine 25; `interval` is used during startup instead",
    },
    disable: { to: "disables the check, including the image's" },
  },
  "services.NAME.ports[]": {
    target: { to: "the port in the container" },
    published: { to: "the host port" },
    host_ip: { to: "the host address to bind to" },
    protocol: { to: "TCP; other protocols are rejected" },
    name: { to: "the port's name in the plan" },
    app_protocol: { ignored: "informational only" },
    mode: swarm,
  },
  "services.NAME.volumes[]": {
    type: { to: "bind, volume or tmpfs" },
    source: { to: "a path, or a volume's name" },
    target: { to: "the path in the container" },
    read_only: { to: "whether the mount is read-only" },
    bind: { to: "see below" },
    volume: { to: "see below" },
    tmpfs: { to: "see below" },
    consistency: { ignored: "Docker on Linux ignores it" },
    image: notSupported,
  },
  "services.NAME.volumes[].bind": {
    propagation: {
      refused: "mounts that the host adds later are not propagated to containers",
      remedy: "remove it to use Docker's default, rprivate",
    },
    create_host_path: {
      ignored: "package paths are uploaded before the container starts, and all other paths become volumes",
    },
    recursive: notSupported,
    selinux: { refused: "SELinux labels are not set", remedy: "remove it" },
  },
  "services.NAME.volumes[].volume": {
    labels: ignoredLabels,
    nocopy: { refused: "a new volume is always initialised from the image", remedy: "remove it" },
    subpath: { refused: "volumes are mounted whole", remedy: "use a separate volume for the subpath" },
  },
  "services.NAME.volumes[].tmpfs": {
    size: { to: "the size of the tmpfs mount" },
    mode: { to: "the permissions of the tmpfs mount" },
  },
  "services.NAME.deploy": {
    resources: { to: "limits" },
    restart_policy: { to: "validated only: see `restart`" },
    replicas: { to: "validated only: must be 1" },
    mode: { to: "validated only: must be `replicated`" },
    endpoint_mode: swarm,
    labels: swarm,
    placement: swarm,
    rollback_config: swarm,
    update_config: swarm,
  },
  "services.NAME.deploy.resources": {
    limits: { to: "limits" },
    reservations: { to: "validated only: devices are rejected" },
  },
  "services.NAME.deploy.resources.limits": {
    cpus: { to: "the CPU limit" },
    memory: { to: "the memory limit" },
    pids: notSupported,
  },
  "services.NAME.deploy.resources.reservations": {
    cpus: swarm,
    memory: { ignored: "the tier sets each service's memory" },
    devices: noGpu,
    generic_resources: swarm,
  },
  "services.NAME.deploy.restart_policy": {
    condition: {
      to: "validated only: services always restart unless stopped manually; `none` is rejected",
    },
    delay: { ignored: "Docker applies its own restart backoff" },
    max_attempts: { refused: "the service would stay down after the last attempt", remedy: "remove it" },
    window: swarm,
  },
  "services.NAME.ulimits.NAME": {
    soft: { to: "the soft limit" },
    hard: { to: "the hard limit" },
  },
  "services.NAME.devices[]": {
    source: { to: "the host device" },
    target: { to: "the device path in the container" },
    permissions: { to: "any of r, w and m" },
  },
  "services.NAME.networks.NAME": {
    aliases: { to: "DNS aliases on the network" },
    ipv4_address: fixedAddress,
    ipv6_address: fixedAddress,
    link_local_ips: fixedAddress,
    mac_address: fixedAddress,
    interface_name: notSupported,
    driver_opts: notSupported,
    priority: { ignored: "a service has one network" },
    gw_priority: { ignored: "a service has one network" },
  },
  "networks.NAME": {
    driver: { to: "validated only: must be `bridge`" },
    ipam: { to: "subnet" },
    external: { to: "a network defined in another file of the package" },
    name: { to: "no effect: the stack names networks" },
    attachable: swarm,
    driver_opts: { refused: "the stack configures the network driver", remedy: "remove it" },
    enable_ipv4: notSupported,
    enable_ipv6: { refused: "container networks are IPv4 only", remedy: "remove it" },
    internal: { refused: "published ports would not work", remedy: "remove it" },
    labels: ignoredLabels,
  },
  "networks.NAME.ipam": {
    config: { to: "subnet" },
    driver: { to: "validated only: must be `default`" },
    options: notSupported,
  },
  "networks.NAME.ipam.config[]": {
    subnet: { to: "the network's IP range" },
    gateway: { to: "validated only: must be Docker's default, the first address of the range" },
    ip_range: serverWideSetting,
    aux_addresses: serverWideSetting,
  },
  "volumes.NAME": {
    driver: { to: "validated only: must be `local`" },
    external: { to: "a shared volume, managed by the stack" },
    name: { to: "a shared volume; the stack chooses its actual name" },
    driver_opts: {
      refused: "the stack manages data volumes",
      remedy: "remove it; set the data location with servers.NAME.dataRoot",
    },
    labels: ignoredLabels,
  },
  "include[]": {
    path: { to: "compose files of the package" },
    env_file: {
      refused: "each file uses the `.env` in its own directory",
      remedy: "put the variables in that `.env` file",
    },
    project_directory: {
      refused: "paths are relative to the directory of the file that contains them",
      remedy: "make the paths relative to that directory",
    },
  },
} as const satisfies Readonly<Record<string, Readonly<Record<string, ComposeKey>>>>;

/** A section of a compose file. */
export type Section = keyof typeof composeKeys;

/** The mapped keys of a section. */
export type MappedKey<S extends Section> = {
  [K in keyof (typeof composeKeys)[S]]: (typeof composeKeys)[S][K] extends { readonly to: string }
    ? K
    : never;
}[keyof (typeof composeKeys)[S]] &
  string;

/** Returns the handling of a key, or undefined if the section has no such key. */
export function composeKey(section: Section, key: string): ComposeKey | undefined {
  return new Map<string, ComposeKey>(Object.entries(composeKeys[section])).get(key);
}
