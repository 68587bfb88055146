/** The Fabric CA server that issues an organisation's clients. */

import { sha256 } from "../../../protocols/formats/sha256.js";
import { containerOf, dataVolume, limitsOf } from "../../plan/context.js";
import type { Lifetime } from "../../plan/model/lifetime.js";
import type { PlannedService } from "../../plan/model/service.js";
import { nodeName } from "../../plan/names.js";
import { secondaryPort } from "../../plan/ports.js";
import type { FabricContext } from "./context.js";
import { material, publicFile, secretFile, textFile } from "./material.js";
import type { WrittenOrganization } from "./organizations.js";
import { fabricCaVolume, rolePorts } from "./roles.js";

const directory = "/etc/hyperledger/fabric-ca";

/** The server imports its key into a key store in its home, which must therefore be in no backup. */
const home = "/tmp/fabric-ca";

const openPath = `${fabricCaVolume.path}/${fabricCaVolume.openFile}`;
const requestPath = `${home}/open`;

/**
 * A database that is new or restored may lack revocations. Until the stack has repeated them and run {@link openCommand},
 * the server listens only on loopback.
 *
 * Each key has a database of its own. A CA that replaces a compromised one must not accept that one's passwords.
 */
const startScript = (loopback: string) => `set -e; rm -rf ${home}; mkdir -m 700 ${home}
database=${fabricCaVolume.path}/$(sha256sum <${directory}/ca.key | cut -c 1-16).db
echo "db: { type: sqlite3, datasource: $database }" |
  cat ${directory}/config.yaml ${directory}/registry.yaml - >${home}/fabric-ca-server-config.yaml
if [ ! -e ${openPath} ]; then
  fabric-ca-server start --address ${loopback} &
  pid=$!
  trap 'kill $pid; exit 143' TERM
  until [ -e ${requestPath} ]; do kill -0 $pid; sleep 1; done
  kill $pid; wait $pid || :
  : >${openPath}
fi
exec fabric-ca-server start`;

/** Lets a running server listen for clients. */
export const openCommand = ["sh", "-c", `: >${requestPath}`];

/** Prints `open` if a running server listens for clients. */
export const isOpenCommand = [
  "sh",
  "-c",
  `[ -e ${openPath} ] && echo open || echo "closed to clients until npx consortium certs publish has run"`,
];

/** Plans an organisation's Fabric CA, if it has one. */
export function planFabricCa(
  context: FabricContext,
  { name: organization, domain, fabricCa }: WrittenOrganization,
  { durationHours }: Lifetime,
): PlannedService | undefined {
  if (!fabricCa) return undefined;
  const { placement, ports } = context;
  const { server } = fabricCa;
  const name = nodeName(fabricCa.name, domain);
  const own = rolePorts["fabric-ca"];
  const port = fabricCa.port ?? ports.allocate(server, own.api);
  const operations = ports.allocate(server, secondaryPort(fabricCa.port, own.api, own.operations));
  // The file has no affiliations: each would become an OU, and so could name a role.
  const config = `version: 1.5.0
address: ${placement.listenAddress(server)}
port: ${port}
tls: { enabled: true, certfile: ${directory}/tls.crt, keyfile: ${directory}/tls.key }
ca: { name: ${name}, certfile: ${directory}/ca.crt, keyfile: ${directory}/ca.key }
signing: { default: { usage: [digital signature], expiry: ${Math.round(durationHours * 60)}m } }
operations: { listenAddress: "${placement.probedAddress}:${operations}" }
metrics: { provider: prometheus }
`;
  return {
    name,
    container: containerOf(context, name),
    owner: organization,
    role: "fabric-ca",
    phase: "fabric-ca",
    server,
    image: "fabric-ca",
    command: ["sh", "-c", startScript(placement.ownAddress())],
    env: { FABRIC_CA_HOME: home },
    hosts: {},
    volumes: [dataVolume(context, name, "data", fabricCaVolume.path)],
    files: [
      textFile(`${directory}/config.yaml`, config),
      secretFile(`${directory}/registry.yaml`, material.registry(organization)),
      publicFile(`${directory}/ca.crt`, material.clientCa(organization)),
      secretFile(`${directory}/ca.key`, material.clientCaKey(organization)),
      publicFile(`${directory}/tls.crt`, material.tlsCertificate(name)),
      secretFile(`${directory}/tls.key`, material.tlsKey(name)),
    ],
    ports: [placement.sharedPort("api", server, port), placement.ownPort("operations", operations)],
    limits: limitsOf(context, "fabric-ca"),
    stopSeconds: 10,
    ready: [
      { kind: "http", host: placement.ownAddress(), port: operations, path: "/healthz" },
      { kind: "command", command: isOpenCommand, matches: "^open$" },
    ],
  };
}

/** An identity that enrolls with a password. */
export interface CaLogin {
  readonly name: string;
  readonly password: string;
}

/**
 * The name depends on the password, because the server never updates an identity from its configuration. It also cannot
 * be guessed, so nobody can lock the identity with ten wrong passwords.
 */
const loginOf = (prefix: string, password: string): CaLogin => ({
  name: `${prefix}-${sha256(password).slice(0, 12)}`,
  password,
});

/** Returns the identity with which applications register clients. */
export const registrarLogin = (password: string) => loginOf("registrar", password);

/** Returns the identity with which the stack reads and repeats revocations. @param caKey the CA's private key, PEM */
export const stackLogin = (caKey: string) => loginOf("consortium", sha256(`login\n${caKey}`));

/** Returns the `registry` section of the server's configuration. It is secret. */
export function registryConfig(registrar: CaLogin, stack: CaLogin): string {
  const attrs = { "hf.Registrar.Roles": "client", "hf.Revoker": "true", "hf.GenCRL": "true" };
  const identities = [
    {
      name: registrar.name,
      pass: registrar.password,
      type: "client",
      attrs: { ...attrs, "hf.Registrar.Attributes": "*" },
    },
    // No registrar can change or revoke an identity of this type, and no channel accepts its certificates.
    { name: stack.name, pass: stack.password, type: "consortium", attrs },
  ];
  return `registry: ${JSON.stringify({ maxenrollments: -1, identities })}\n`;
}
