import { spawn } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import type { AddressInfo } from "node:net";
import { constants, tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { pipeline } from "node:stream/promises";
import { createServer, type Server } from "node:tls";
import type { Operations } from "../../actions/fabric/specs.js";
import { serverOf } from "../../actions/gates/member.js";
import { type TlsClient, tlsOver } from "../../actions/tls-over.js";
import { UsageError } from "../../operations/errors.js";
import { selectNamed } from "../../operations/fabric/caller.js";
import { exportableKey, readOperations } from "../../operations/fabric/operations.js";
import { openStack } from "../../operations/stack/open.js";
import { loopbackCertificate } from "../../protocols/fabric/pki/certificate.js";
import { interactiveDialPolicy } from "../../runtime/connection-pool.js";
import { withRuntime } from "../../runtime/create-runtime.js";
import { shortReason } from "../../runtime/exchange.js";
import type { Runtime } from "../../runtime/runtime.js";
import { logProgress } from "../../runtime/scope.js";
import { mspCaFiles, nodeOUs } from "../../topology/fabric/plan/material.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import type { CliCommand } from "../command.js";

const details = `
Starts your shell, or the program after --, with the environment that Fabric's peer and osnadmin need. Install these
yourself, from Fabric's release archive. The nodes are forwarded to local ports, over SSH or through the Kubernetes API.
The identity's key is in a temporary directory until the shell exits. The shared audit log records this export.

  CORE_PEER_*, FABRIC_CFG_PATH  the identity and the peer, which the peer command reads
  ORDERER_FLAGS                 --orderer, --tls and --cafile
  PEER_FLAGS                    --peerAddresses and --tlsRootCertFiles for one peer of each organisation
  OSNADMIN_FLAGS                the address and the TLS files of the orderer's admin port. It is set for the
                                Admin of the orderer's organisation, except with Kafka ordering

In zsh, write \${=ORDERER_FLAGS}. A change that you make with these tools can conflict with the stack file; npx consortium
drift reports it.

Examples:
  npx consortium shell Org1 --user Admin --stack prod
  npx consortium shell Org1 --user Admin --stack prod -- peer channel list
  npx consortium shell OrdererOrg --user Admin --stack prod -- sh -c 'osnadmin channel list $OSNADMIN_FLAGS'

Exit status: the exit status of the shell or program, or the following:
  2  the stack outputs could not be read, the export could not be recorded, or the program could not be started`;

interface ShellOptions {
  readonly user: string;
  readonly peer?: string;
  readonly orderer?: string;
}

export const shell: CliCommand<ShellOptions> = {
  name: "shell",
  summary: "Start a shell that is set up for the peer and osnadmin commands",
  details,
  needs: "stack",
  configure: (command) =>
    command
      .usage("[options] <organization> [-- <program> [arguments...]]")
      .argument("<organization>", "the organisation to act for")
      .argument("[program...]", "a program and its arguments, after -- (default: $SHELL)")
      .requiredOption("--user <name>", "the organisation's identity, e.g. Admin (required)")
      .option("--peer <name>", "peer to connect to (default: the organisation's first)")
      .option("--orderer <name>", "orderer to connect to (default: the organisation's first, or the first)"),
  dryRun: "show the identity and the nodes without starting the shell",
  json: "print {stack, organization, user, peer, orderer, status} as JSON; the program's output goes to stderr",
  async run({ stackRef, options }, organization: string, words: readonly string[]) {
    const [{ plan }, operations] = await Promise.all([
      openStack(stackRef).desired(),
      readOperations(stackRef),
    ]);
    const session = selectSession(plan, operations, organization, options);
    const { user } = options;
    const audit = {
      organization,
      user,
      peer: session.peer?.service.name ?? "",
      orderer: session.orderer?.service.name ?? "",
    };
    const report = { stack: stackRef.stack, ...audit };
    const subject = `${user} of ${organization}, with ${[audit.peer, audit.orderer].filter(Boolean).join(" and ")}`;
    const apply = async () => {
      if (words.length === 0)
        logProgress(`Acting as ${subject}. To end the session and delete the key, type exit`);
      const [program = process.env.SHELL ?? "sh", ...args] = words;
      const status = await withEnvironment(plan, session, (env) =>
        runAttached(program, args, env, options.json ? 2 : 1),
      );
      return { report: { ...report, status }, status };
    };
    return {
      report,
      text: `stack ${stackRef.stack}: start a shell as ${subject}\n`,
      change: { confirm: false, audit, shared: "export", apply },
    };
  },
};

/** A node's port, with the credentials to connect to it. */
interface Forward {
  readonly service: PlannedService;
  readonly port: "grpc" | "admin";
  readonly client: TlsClient;
}

function selectSession(plan: Plan, operations: Operations, name: string, options: ShellOptions) {
  const { organizations, ordering } = operations;
  const owners = [...new Map([...organizations, ...ordering].map((one) => [one.name, one])).values()];
  const { mspId, caCertificate, identities } = selectNamed(owners, "organisation", name);
  const users = Object.entries(identities).map(([user, identity]) => ({ name: user, ...identity }));
  const forward = (service: PlannedService): Forward => {
    const ca = selectNamed(owners, "deployed organisation", service.owner ?? "").tlsCaCertificate;
    return { service, port: "grpc", client: { ca } };
  };
  const withRole = (role: string) => plan.services.filter((service) => service.role === role);
  const select = (role: "peer" | "orderer") =>
    options[role] === undefined
      ? withRole(role).find(({ owner }) => owner === name)
      : selectNamed(withRole(role), role, options[role]);
  const peer = select("peer");
  const orderer =
    select("orderer") ?? withRole("orderer").find((one) => one.name === operations.orderers.nodes[0]?.name);
  // Only the admin of the orderer's own organisation gets its admin port.
  const client =
    orderer?.owner === name && options.user === "Admin"
      ? ordering.find((one) => one.name === name)?.client
      : undefined;
  const user = selectNamed(users, `identity with a key in ${name} named`, options.user);
  return {
    identity: { mspId, caCertificate, ...user, key: exportableKey(user.key) },
    peer: peer && forward(peer),
    endorsers: organizations
      .flatMap((one) =>
        withRole("peer")
          .filter(({ owner }) => owner === one.name)
          .slice(0, 1),
      )
      .map(forward),
    orderer: orderer && forward(orderer),
    admin: client && orderer && ({ service: orderer, port: "admin", client } satisfies Forward),
  };
}

/** The part of core.yaml that the peer command needs as a client. */
const coreYaml = `peer:
  localMspType: bccsp
  client: { connTimeout: 30s }
  BCCSP: { Default: SW, SW: { Hash: SHA2, Security: 256 } }
`;

/** Runs `work` with the variables of a session. Its files and local ports exist until `work` ends. */
async function withEnvironment<T>(
  plan: Plan,
  { identity, peer, endorsers, orderer, admin }: ReturnType<typeof selectSession>,
  work: (env: Record<string, string>) => Promise<T>,
): Promise<T> {
  // The nodes' certificates do not name 127.0.0.1, and osnadmin cannot override the name. So TLS ends here.
  const key = generateKeyPairSync("ec", { namedCurve: "P-256" })
    .privateKey.export({ type: "pkcs8", format: "pem" })
    .toString();
  const cert = loopbackCertificate(key, {
    notBefore: new Date(Date.now() - 60_000),
    notAfter: new Date(Date.now() + 30 * 86_400_000),
  });
  const files = {
    "core.yaml": coreYaml,
    "msp/config.yaml": nodeOUs,
    ...mspCaFiles(identity.caCertificate),
    "msp/signcerts/cert.pem": identity.certificate,
    "msp/keystore/key.pem": identity.key,
    "tls.crt": cert,
    "tls.key": key,
  };
  const folder = await mkdtemp(join(tmpdir(), "consortium-shell-"));
  const servers: Server[] = [];
  try {
    for (const [path, content] of Object.entries(files)) {
      await mkdir(dirname(join(folder, path)), { recursive: true });
      await writeFile(join(folder, path), content, { mode: 0o600 });
    }
    return await withRuntime(async (runtime) => {
      const address = async (forward: Forward) => {
        const server = await listen(forward, { key, cert }, plan, runtime);
        servers.push(server);
        return `127.0.0.1:${(server.address() as AddressInfo).port}`;
      };
      const ca = join(folder, "tls.crt");
      const peers = await Promise.all(endorsers.map(address));
      return work({
        FABRIC_CFG_PATH: folder,
        CORE_PEER_LOCALMSPID: identity.mspId,
        CORE_PEER_MSPCONFIGPATH: join(folder, "msp"),
        CORE_PEER_TLS_ENABLED: "true",
        CORE_PEER_TLS_ROOTCERT_FILE: ca,
        ...(peer ? { CORE_PEER_ADDRESS: await address(peer) } : {}),
        PEER_FLAGS: peers.map((one) => `--peerAddresses ${one} --tlsRootCertFiles ${ca}`).join(" "),
        ...(orderer ? { ORDERER_FLAGS: `--orderer ${await address(orderer)} --tls --cafile ${ca}` } : {}),
        ...(admin
          ? {
              OSNADMIN_FLAGS: `-o ${await address(admin)} --ca-file ${ca} --client-cert ${ca} --client-key ${join(folder, "tls.key")}`,
            }
          : {}),
      });
    }, interactiveDialPolicy);
  } finally {
    for (const server of servers) server.close();
    await rm(folder, { recursive: true, force: true });
  }
}

/** Forwards a local port to a node. An admin port requires the session's key, so that other local users cannot use it. */
async function listen(
  { service, port: portName, client }: Forward,
  local: { readonly key: string; readonly cert: string },
  plan: Plan,
  runtime: Runtime,
): Promise<Server> {
  const { address, port } = selectNamed(service.ports, `port of ${service.name} named`, portName);
  const protocol = portName === "grpc" ? "h2" : undefined;
  const access = protocol ? { ALPNProtocols: [protocol] } : { ca: local.cert, requestCert: true };
  const server = createServer({ ...local, ...access }, async (socket) => {
    socket.on("error", () => {});
    try {
      const handle = await runtime.to({ container: service.container, server: serverOf(plan, service) });
      const node = await tlsOver(await handle.dial(address, port), service.name, client, protocol);
      // Either side may reset the connection when it is done.
      await pipeline(socket, node, socket).catch(() => {});
    } catch (error) {
      logProgress(`consortium: ${service.name}: ${shortReason(error)}`);
    }
    socket.destroy();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return server;
}

/** Runs a program on this terminal, and returns its exit status. Signals end the program, so that the key is deleted. */
async function runAttached(
  program: string,
  args: readonly string[],
  env: Record<string, string>,
  stdout: number,
): Promise<number> {
  const child = spawn(program, args, { env: { ...process.env, ...env }, stdio: [0, stdout, 2] });
  const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
  const relay = (signal: NodeJS.Signals) => child.kill(signal);
  for (const signal of signals) process.on(signal, relay);
  try {
    const [code, signal] = await once(child, "exit");
    return code ?? 128 + constants.signals[signal as NodeJS.Signals];
  } catch {
    throw new UsageError(`${program} cannot be started; check that it is on the PATH`);
  } finally {
    for (const signal of signals) process.off(signal, relay);
  }
}
