import type { filesOf } from "./programs.js";

/** The files that look for another program's messages, by that program. */
export const readers: Readonly<Record<keyof typeof filesOf, readonly string[]>> = {
  Alertmanager: ["src/topology/plan/monitoring/deliveries.ts"],
  Docker: [
    "src/actions/gates/container-action.ts",
    "src/actions/images/build.ts",
    "src/actions/images/load.ts",
    "src/actions/images/pull-errors.ts",
    "src/actions/preflight/check-engine-settings.ts",
    "src/runtime/docker/runtime.ts",
  ],
  Fabric: [
    "src/actions/fabric/chaincode/chaincode-probe.ts",
    "src/actions/fabric/channel/channel-orderers.ts",
    "src/actions/fabric/failures.ts",
    "src/actions/fabric/orderer-client.ts",
    "src/actions/fabric/organization-client.ts",
    "src/actions/fabric/probes/ledger.ts",
    "src/cli/fabric/verify.ts",
    "src/operations/fabric/blocks.ts",
    "src/operations/fabric/examine-ledgers.ts",
    "src/operations/fabric/examine-nodes.ts",
    "src/runtime/docker/container.ts",
    "src/topology/fabric/network-type.ts",
  ],
  "grpc-js": ["src/runtime/grpc.ts"],
  Kubernetes: [
    "src/actions/kubernetes/preflight/check-policies.ts",
    "src/actions/kubernetes/preflight/dry-run.ts",
    "src/operations/kubernetes/stats.ts",
    "src/runtime/kubernetes/pod-state.ts",
  ],
  Pulumi: [
    "src/cli/commands/check.ts",
    "src/cli/commands/validate.ts",
    "src/operations/recovery/recover-update.ts",
    "src/operations/stack/locate.ts",
    "src/operations/stack/pulumi-output.ts",
    "src/operations/stack/pulumi.ts",
    "src/operations/stack/state.ts",
  ],
  restic: ["src/operations/backup/restic.ts"],
  ssh2: ["src/runtime/exchange.ts", "src/runtime/ssh/connect.ts", "src/runtime/ssh/connection.ts"],
  ws: ["src/runtime/kubernetes/api.ts"],
};

/** The phrases of those files that the program does not contain as they stand, with their origin. */
export const composed: Readonly<Record<string, string>> = {
  "daemon disappeared": "Gradle, in a build's output",
  "dial tcp": "Go joins the operation and the network",
  "dial tcp: lookup": "Go joins the operation and the network",
  "Error: Channel has been shut down": "grpc-js, in the program",
  "failed to load checkpoint: EOF": "Pulumi appends the cause",
  "flag 'peer.address' must be set": "the chaincode's shim",
  "Missing required property in serverOpts": "the chaincode's shim",
  "must specify limits.cpu": "the API server appends the resource",
  "name unknown": "a registry's error code",
  "serves no client": "the stack's own start script",
  "Status Code:401": "the peer appends the status",
  "too many authentication failures": "sshd",
  "update has already completed": "Pulumi Cloud",
  "update is currently in progress": "Pulumi Cloud",
  "volume size": "the name of a preflight check",
};

/** These are compared with the source of FISCO BCOS. */
export const fiscoReaders: readonly string[] = [
  "src/actions/fisco/prepare.ts",
  "src/actions/fisco/system-config.ts",
  "src/topology/fisco/network-type.ts",
];

/** The other files that look for phrases, with their origin. No version of it is pinned as a file that a test can search. */
export const others: Readonly<Record<string, string>> = {
  "src/actions/fisco/contracts.ts": "the FISCO BCOS console",
  "src/actions/preflight/check-docker.ts": "the server's sudo and shell",
  "src/actions/preflight/run.ts": "the images that clouds offer",
  "src/cli/commands/firewall.ts": "our own header",
  "src/cli/images/logins.ts": "the operator's Docker credential helper",
  "src/cli/images/remote-image.ts": "Node.js",
  "src/cli/stack-file/scaffold.ts": "our own templates",
  "src/config/fabric/source/go-program.ts": "the user's source",
  "src/config/fabric/source/node.ts": "the user's lock file",
  "src/operations/fabric/kafka-rehearsal.ts": "Kafka, which its end-to-end test runs",
  "src/operations/fabric/rehearsal.ts": "Fabric CA",
  "src/operations/recovery/recover-server.ts": "our own probe",
  "src/program/service/connection.ts": "the operator's OpenSSH",
  "src/runtime/disk-probe.ts": "the server's C library",
  "src/topology/fabric/changes/history/genesis-settings.ts": "our own records",
  "src/topology/plan/engine-range.ts": "the C library and the runtimes in the images",
  "src/topology/wefe/plan/registration.ts": "WeFe's closed-source services",
};
