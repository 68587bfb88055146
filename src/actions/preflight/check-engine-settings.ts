/** What the containers need from the running engine, whichever way it is configured. */

import { managesFirewall, unisolatedNetworks } from "../server/isolation.js";
import type { PreflightSpec } from "../specs.js";
import type { Facts } from "./facts.js";
import { fail, type PreflightRow, pass, warn, withSubject } from "./report.js";

/**
 * Returns a script that prints the `behaviour` lines. It requests a container like the nodes' from an image that cannot
 * exist: the engine and its authorization plugins check the request before they look for the image, so nothing is created.
 */
export function behaviourFacts({ stack, bridges }: PreflightSpec): string {
  const request = (options: string) =>
    `$(docker create --pull never --cap-drop ALL --security-opt no-new-privileges --log-driver none ${options} consortium.invalid/preflight 2>&1 | tr '\n' ' ')`;
  const ofBridges = `  ${managesFirewall} || echo "behaviour firewall off"
  echo "behaviour forwarding $(cat /proc/sys/net/ipv4/ip_forward)"
  ${unisolatedNetworks(stack)}
`;
  return `  echo "behaviour request ${request("--network host --volume consortium-preflight:/data")}"
  echo "behaviour plain-request ${request("--network none")}"
  docker info --format 'behaviour security {{.SecurityOptions}}
behaviour memory-limit {{.MemoryLimit}}
behaviour cpu-limit {{.CPUCfsQuota}}' 2>/dev/null
${bridges ? ofBridges : ""}`;
}

interface Problem {
  readonly subject: string;
  readonly found: string;
  readonly desired: string;
  readonly remedy: string;
  /** Whether the services work in spite of it, and no promise of SECURITY.md depends on it. */
  readonly isTolerable?: true;
}

const removeSetting = (setting: string) =>
  `remove ${setting} from /etc/docker/daemon.json or dockerd's options, and restart Docker`;

/** On a server that already runs the stack, a problem is a warning, so that it blocks no update. */
export function checkEngineSettings(spec: PreflightSpec, facts: Facts): PreflightRow[] {
  const problems = [
    ...requestProblems(facts),
    ...networkProblems(facts),
    ...memoryProblems(facts),
    ...cpuProblems(spec, facts),
  ];
  const runsStack = facts.containers.some((one) => one.stack === spec.stack);
  const rows = problems.map(({ subject, found, desired, remedy, isTolerable }) =>
    withSubject(subject, (runsStack || isTolerable ? warn : fail)("engine settings", found, desired, remedy)),
  );
  return rows.length > 0 ? rows : [pass("engine settings", "compatible", "the containers run as planned")];
}

function requestProblems({
  behaviour: { request = "", "plain-request": plain = "", security = "" } = {},
}: Facts): Problem[] {
  const desired = "containers on the host's network, with volumes";
  if (/name=(userns|rootless)/.test(security)) {
    const remedy = security.includes("name=rootless")
      ? "let /var/run/docker.sock belong to an engine that runs as root"
      : `${removeSetting("userns-remap")}. That hides the engine's present containers and images`;
    return [{ subject: "userns", found: "containers run in a user namespace", desired, remedy }];
  }
  if (request === "" || /no such image/i.test(request)) return [];
  const found = request.replace(/^Error response from daemon: /, "").slice(0, 200);
  // A plugin that also denies a container without these may object only to the image.
  if (/authoriz|AuthZ/i.test(request) && /no such image/i.test(plain))
    return [
      { subject: "authorization", found, desired, remedy: "allow such containers in the plugin's policy" },
    ];
  const remedy =
    "this was a request with a made-up image. Check that the engine admits the stack's containers";
  return [{ subject: "request", found, desired, remedy, isTolerable: true }];
}

/** The containers of a bridge network are chaincodes, or the services of a vendor's package. */
function networkProblems({ behaviour: { firewall, forwarding } = {}, unisolated = [] }: Facts): Problem[] {
  const desired = "the engine isolates and masquerades its bridge networks";
  if (firewall === "off") {
    const found = "the engine sets no firewall rules, so isolated containers can reach each other";
    const remedy = `${removeSetting('"iptables": false')}. If it is not set, a firewall has flushed the rules, and the restart suffices. To limit its published ports, use the DOCKER-USER chain`;
    return [{ subject: "iptables", found, desired, remedy }];
  }
  const problems: Problem[] = unisolated.map((network) => ({
    subject: "isolation",
    found: `the containers of ${network} can reach each other`,
    desired,
    remedy:
      "set the sysctl net.bridge.bridge-nf-call-iptables=1. Remove ACCEPT rules for this bridge from DOCKER-USER. If a firewall has removed Docker's rules, restart Docker",
  }));
  if (forwarding === "0")
    problems.push({
      subject: "forwarding",
      found: "containers on a bridge network cannot reach other machines",
      desired,
      remedy: "set the sysctl net.ipv4.ip_forward=1",
      isTolerable: true,
    });
  return problems;
}

function memoryProblems({ behaviour }: Facts): Problem[] {
  if (behaviour?.["memory-limit"] !== "false") return [];
  const remedy = "boot the kernel with cgroup_enable=memory";
  return [
    {
      subject: "memory",
      found: "the engine ignores memory limits",
      desired: "limits apply",
      remedy,
      isTolerable: true,
    },
  ];
}

/** Docker refuses to create a container with a CPU limit that the kernel cannot enforce. */
function cpuProblems({ limitsCpus }: PreflightSpec, { behaviour }: Facts): Problem[] {
  if (!limitsCpus || behaviour?.["cpu-limit"] !== "false") return [];
  const remedy = "remove cpuLimit from the server's services, or use a kernel with CONFIG_CFS_BANDWIDTH";
  return [{ subject: "cpu", found: "the engine cannot limit CPUs", desired: "cpuLimit applies", remedy }];
}
