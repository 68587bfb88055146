import type { Props } from "../rpc/values.js";
import type { Case } from "./case.js";

/** Name prefix of all Docker resources that the suite creates. */
export const prefix = "consortium-lab-conformance";

/** Fixtures that must exist before the cases run. */
export interface DockerFixtures {
  /** Name of an image with busybox. */
  readonly image: string;
  /** The id of that image. */
  readonly imageId: string;
}

const name = `${prefix}-container`;
const container = "docker:index/container:Container";

/** Returns the cases for the docker provider. */
export function dockerCases(fixtures: DockerFixtures): Case[] {
  return [...containerCases(fixtures), ...otherCases(fixtures)];
}

function containerCases({ imageId }: DockerFixtures): Case[] {
  /** The inputs that all of this project's containers have; see components/docker/container.ts. */
  const base: Props = {
    name,
    image: imageId,
    command: ["sleep", "1000"],
    networkMode: "host",
    restart: "unless-stopped",
    logDriver: "json-file",
    logOpts: { "max-file": "5", "max-size": "50m" },
    memory: 64,
    memorySwap: 64,
    cpus: "0.25",
    ulimits: [{ name: "nofile", soft: 1024, hard: 1024 }],
    destroyGraceSeconds: 1,
    stopTimeout: 1,
    labels: [
      { label: "consortium.role", value: "kafka" },
      { label: "consortium.spec", value: "0123" },
    ],
    envs: ["A=1", "B=2"],
    hosts: [{ host: "k1", ip: "10.0.0.1" }],
    uploads: [{ file: "/etc/app/key", content: "x", permissions: "0600" }],
  };
  /** Overrides the base inputs. `null` removes an input. */
  const baseWith = (more: Props): Props =>
    Object.fromEntries(Object.entries({ ...base, ...more }).filter(([, value]) => value !== null));
  const bridged = { networkMode: "bridge", hosts: null };

  return [
    {
      title: "a typical service container",
      type: container,
      inputs: base,
      changes: {
        "another memory": { memory: 96, memorySwap: 96 },
        "no restart": { restart: "no" },
        "another CPU limit": { cpus: "0.5" },
        "another environment": { envs: ["A=1", "B=3"] },
        "the environment in another order": { envs: ["B=2", "A=1"] },
        "another label": { labels: [{ label: "consortium.spec", value: "4567" }] },
        "another command": { command: ["sleep", "2000"] },
        "another upload": { uploads: [{ file: "/etc/app/key", content: "y", permissions: "0600" }] },
        "another host entry": { hosts: [{ host: "k1", ip: "10.0.0.2" }] },
        "another open-file limit": { ulimits: [{ name: "nofile", soft: 2048, hard: 2048 }] },
        "another grace period": { destroyGraceSeconds: 2 },
        "another stop timeout": { stopTimeout: 2 },
        "other log options": { logOpts: { "max-file": "6", "max-size": "50m" } },
        "a health check": { healthcheck: { tests: ["CMD", "true"], interval: "5s" } },
      },
      meddling: {
        "other memory by hand": `docker update --memory 96m --memory-swap 96m ${name}`,
        "memory restored": `docker update --memory 64m --memory-swap 64m ${name}`,
        "another CPU limit by hand": `docker update --cpus 1 ${name}`,
        "CPU limit restored": `docker update --cpus 0.25 ${name}`,
        "no restart by hand": `docker update --restart no ${name}`,
        "restart policy restored": `docker update --restart unless-stopped ${name}`,
        stopped: `docker stop -t 0 ${name}`,
        removed: `docker rm -f ${name}`,
      },
      expected: {
        "another memory": "update memory, memorySwap",
        "no restart": "update restart",
        "another CPU limit": "replace cpus",
        "another environment": "replace envs",
        "the environment in another order": "same",
        "another label": "replace labels",
        "another command": "replace command",
        "another upload": "replace uploads",
        "another host entry": "replace hosts",
        "another open-file limit": "replace ulimits",
        "another grace period": "update destroyGraceSeconds",
        "another stop timeout": "replace stopTimeout",
        "other log options": "replace logOpts",
        "a health check": "update healthcheck",
        "other memory by hand": "update memory, memorySwap",
        "memory restored": "same",
        "another CPU limit by hand": "replace cpus",
        "CPU limit restored": "same",
        "no restart by hand": "update restart",
        "restart policy restored": "same",
        stopped: "update mustRun",
        removed: "gone",
      },
    },
    ...["1.0", "1.5", "0.5", "0.051"].map((cpus) => ({
      title: `a limit of ${cpus} CPUs`,
      type: container,
      inputs: baseWith({ cpus }),
    })),
    ...["1", "0.05", "0.250"].map((cpus) => ({
      title: `a limit of ${cpus} CPUs, which is read back in a different format`,
      type: container,
      inputs: baseWith({ cpus }),
      expected: { again: "replace cpus", refreshed: "replace cpus" },
    })),
    {
      title: "CPU shares",
      type: container,
      inputs: baseWith({ cpus: null, cpuShares: 512 }),
      changes: { "another weight": { cpuShares: 256 } },
      expected: { "another weight": "update cpuShares" },
    },
    {
      title: "capabilities with Docker's full names",
      type: container,
      inputs: baseWith({ capabilities: { adds: ["CAP_SYS_NICE", "CAP_NET_ADMIN"], drops: ["CAP_MKNOD"] } }),
      changes: {
        "in another order": {
          capabilities: { adds: ["CAP_NET_ADMIN", "CAP_SYS_NICE"], drops: ["CAP_MKNOD"] },
        },
        "one less": { capabilities: { adds: ["CAP_SYS_NICE"], drops: ["CAP_MKNOD"] } },
      },
      expected: { "in another order": "same", "one less": "replace capabilities" },
    },
    {
      title: "a container that drops all capabilities",
      type: container,
      inputs: baseWith({ capabilities: { adds: [], drops: ["ALL"] } }),
    },
    {
      title: "no capabilities and no new privileges",
      type: container,
      inputs: baseWith({
        securityOpts: ["no-new-privileges"],
        capabilities: { adds: [], drops: ["ALL"] },
      }),
    },
    {
      title: "capability names without the CAP_ prefix",
      type: container,
      inputs: baseWith({ capabilities: { adds: ["SYS_NICE"] } }),
      expected: { again: "same", refreshed: "replace capabilities" },
      fallback: {
        seen: { again: "replace capabilities" },
        why: "the provider cannot detect whether the state was refreshed, so it always compares with the full names; this avoids restarting containers that were recorded with short names",
      },
    },
    {
      title: "memory without a swap limit",
      type: container,
      inputs: baseWith({ memorySwap: null }),
      expected: { again: "update memorySwap", refreshed: "update memorySwap" },
    },
    {
      title: "a health check with all durations",
      type: container,
      inputs: baseWith({
        healthcheck: {
          tests: ["CMD-SHELL", "true"],
          interval: "1m30s",
          timeout: "10s",
          retries: 3,
          startPeriod: "0s",
        },
      }),
      changes: { "another interval": { healthcheck: { tests: ["CMD-SHELL", "true"], interval: "5s" } } },
      expected: { "another interval": "update healthcheck" },
    },
    {
      title: "a duration that Go formats differently",
      type: container,
      inputs: baseWith({ healthcheck: { tests: ["CMD", "true"], interval: "90s" } }),
      expected: { again: "update healthcheck", refreshed: "update healthcheck" },
    },
    {
      title: "ports and aliases on a Docker network",
      type: container,
      inputs: baseWith({
        ...bridged,
        networksAdvanced: [{ name: `${prefix}-net`, aliases: ["b", "a"] }],
        ports: [
          { internal: 80, external: 28080, ip: "127.0.0.1" },
          { internal: 81, external: 28081, ip: "127.0.0.1" },
        ],
      }),
      changes: {
        "aliases in another order": { networksAdvanced: [{ name: `${prefix}-net`, aliases: ["a", "b"] }] },
        "another port": { ports: [{ internal: 80, external: 28082, ip: "127.0.0.1" }] },
      },
      expected: { "aliases in another order": "same", "another port": "replace ports" },
    },
    {
      title: "options that a vendor's package may use",
      type: container,
      inputs: baseWith({
        ...bridged,
        networksAdvanced: [{ name: `${prefix}-net`, aliases: ["a"] }],
        entrypoints: ["sh", "-c"],
        command: ["sleep 1000"],
        workingDir: "/tmp",
        user: "0",
        hostname: "h",
        init: true,
        securityOpts: ["no-new-privileges"],
        shmSize: 32,
        stopSignal: "SIGINT",
        sysctls: { "net.ipv4.ip_forward": "1" },
        tmpfs: { "/scratch": "size=1m" },
        dns: ["10.0.0.1"],
        groupAdds: ["7"],
        tty: true,
        stdinOpen: true,
        readOnly: false,
        devices: [{ hostPath: "/dev/null", containerPath: "/dev/zero2", permissions: "rwm" }],
      }),
    },
    {
      title: "a volume, a read-only volume and a bind mount",
      type: container,
      inputs: baseWith({
        volumes: [
          { volumeName: `${prefix}-data`, containerPath: "/data" },
          { volumeName: `${prefix}-data`, containerPath: "/backup", readOnly: true },
          { hostPath: "/etc/hostname", containerPath: "/hostname", readOnly: true },
        ],
      }),
      changes: { "another path": { volumes: [{ volumeName: `${prefix}-data`, containerPath: "/other" }] } },
      expected: { "another path": "replace volumes" },
    },
    {
      title: "a container without an image",
      type: container,
      inputs: baseWith({ image: null }),
      expected: { check: "refused: 1" },
    },
    {
      title: "a command that is not in the image",
      type: container,
      inputs: baseWith({ command: ["no-such-program"] }),
      expected: { create: "failed to initialise" },
    },
    {
      title: "a command with an empty word",
      type: container,
      inputs: baseWith({ command: ["echo", ""] }),
      expected: { create: "failed" },
    },
  ];
}

function otherCases({ image }: DockerFixtures): Case[] {
  return [
    {
      title: "an existing image",
      type: "docker:index/remoteImage:RemoteImage",
      inputs: { name: image, keepLocally: true },
      changes: { "another name": { name: `${prefix}:2` } },
      expected: { "another name": "replace name" },
    },
    {
      title: "a volume",
      type: "docker:index/volume:Volume",
      inputs: { name: `${prefix}-volume`, driver: "local", labels: [{ label: "a", value: "1" }] },
      changes: { "another label": { labels: [{ label: "a", value: "2" }] } },
      meddling: { removed: `docker volume rm ${prefix}-volume` },
      expected: { "another label": "replace labels", removed: "gone" },
    },
    {
      title: "a network",
      type: "docker:index/network:Network",
      inputs: { name: `${prefix}-network`, driver: "bridge", labels: [{ label: "a", value: "1" }] },
      changes: {
        "another label": { labels: [{ label: "a", value: "2" }] },
        "another name": { name: `${prefix}-other` },
      },
      meddling: { removed: `docker network rm ${prefix}-network` },
      expected: { "another label": "replace labels", "another name": "replace name", removed: "gone" },
    },
    {
      title: "a network with inter-container communication disabled",
      type: "docker:index/network:Network",
      // See components/server/bridge.ts.
      inputs: {
        name: `${prefix}-apart`,
        driver: "bridge",
        ipamConfigs: [{ subnet: "198.18.77.0/24", gateway: "198.18.77.1" }],
        options: { "com.docker.network.bridge.enable_icc": "false" },
        labels: [
          { label: "consortium.network", value: "n" },
          { label: "consortium.stack", value: "s" },
        ],
      },
    },
  ];
}
