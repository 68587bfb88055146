import { existsSync, readdirSync } from "node:fs";
import { isIPv4 } from "node:net";
import { join, relative } from "node:path";
import { Option } from "commander";
import { parse } from "yaml";
import { readExchangedFile, readExchangedText, writePublicFile } from "../../artifacts/exchanged-file.js";
import { requireDistinct, requireOwnHosts } from "../../artifacts/fabric/partners.js";
import { decodeText } from "../../files/decode.js";
import { fromFile, UsageError } from "../../operations/errors.js";
import { selectNamed } from "../../operations/fabric/caller.js";
import { readOperations } from "../../operations/fabric/operations.js";
import {
  exportOutcome,
  fingerprintPrompt,
  newCopyPath,
  projectPath,
  sealedText,
} from "../../operations/stack/exchange.js";
import { openStack } from "../../operations/stack/open.js";
import type { StackRef } from "../../operations/stack/stack-ref.js";
import { exportState } from "../../operations/stack/state.js";
import { joinLines, listText } from "../../operations/text/lines.js";
import { InvalidFileError, requireUnexpired, seal, unsignedFile } from "../../protocols/exchange.js";
import type { PublicOrganization } from "../../protocols/fabric/blocks/index.js";
import { certificatesIn } from "../../protocols/formats/certificate-summary.js";
import { sha256 } from "../../protocols/formats/sha256.js";
import { logWarning } from "../../runtime/scope.js";
import { outputsOf } from "../../state/export.js";
import type { Bundle } from "../../topology/fabric/plan/bundle.js";
import { endpointText, listedEndpoints, parseEndpoint } from "../../topology/fabric/plan/endpoints.js";
import { nodeOUs } from "../../topology/fabric/plan/material.js";
import { hasFabric, type PlanWithFabric } from "../../topology/fabric/plan/types.js";
import type { PartnerExtension } from "../command-extension.js";
import { writeSetting } from "../stack-file/edit-stack-file.js";

/** Options that describe the nodes of an owner who uses other tools. */
export interface NodeOptions {
  readonly peer?: readonly string[];
  readonly hostAlias?: readonly string[];
}

interface ImportOptions extends NodeOptions {
  readonly channel?: readonly string[];
  readonly name?: string;
  readonly mspId?: string;
  readonly orderer?: readonly string[];
}

/** Returns the option `--host-alias`. */
export const hostAliasOption = () =>
  new Option("--host-alias <name=address...>", "the IPv4 address of a host name that is not in DNS");

/** Parses `--host-alias`. The result is validated as part of the file that it goes into. */
export const aliasesIn = ({ hostAlias = [] }: NodeOptions): Record<string, string> =>
  Object.fromEntries(hostAlias.map((one) => [one.split("=")[0], one.split("=")[1] ?? ""]));

/** Loads a stack that has a Fabric network. @throws UsageError */
export async function loadFabric(stackRef: StackRef) {
  const { plan, settings } = await openStack(stackRef).desired();
  if (!hasFabric(plan) || !settings.fabric)
    throw new UsageError(`stack ${stackRef.stack} has no Fabric network, which this command requires`);
  return { plan, fabric: settings.fabric };
}

/** Returns the endpoints under which other owners know an organisation's nodes, and the addresses of their names. */
export async function publishedNodes(
  stackRef: StackRef,
  plan: PlanWithFabric,
  organizations: readonly string[],
) {
  const { fabric } = plan.networks;
  const { outside = {} } = outputsOf(await exportState(stackRef)) as { outside?: Record<string, string> };
  const hosts: Record<string, string> = {};
  const warnings: string[] = [];
  const listed = (role: string) =>
    plan.services
      .filter((one) => one.role === role && organizations.includes(one.owner ?? ""))
      .flatMap(({ name, env, ports }) => {
        const own = ports.find((one) => one.name === "grpc");
        const external = fabric.external?.[name];
        const reached = parseEndpoint(
          outside[name] ?? endpointText(external ?? { host: own?.address ?? "", port: own?.port ?? 0 }),
        );
        const consenter = fabric.ordering.endpoints[name];
        const all = consenter
          ? [...listedEndpoints(fabric, [name]), endpointText(consenter)]
          : [env.CORE_PEER_GOSSIP_EXTERNALENDPOINT ?? ""];
        for (const { host, port } of all.map(parseEndpoint)) {
          if (isIPv4(host) || host === external?.host || plan.servers.some(({ address }) => address === host))
            continue;
          if (isIPv4(reached.host) && port === reached.port) hosts[host] = reached.host;
          else
            warnings.push(
              `warning: other owners cannot resolve ${host}:${port}. See "Addresses" in docs/guides/partners.md`,
            );
        }
        return [...new Set(all)];
      });
  return { peers: listed("peer"), orderers: listed("orderer"), hosts, warnings };
}

/** The directories of an MSP with public files, by the field of a bundle. */
const mspDirectories = {
  root_certs: "cacerts",
  intermediate_certs: "intermediatecerts",
  tls_root_certs: "tlscacerts",
  tls_intermediate_certs: "tlsintermediatecerts",
  admins: "admincerts",
  revocation_list: "crls",
} as const;

/** Reads an MSP directory. Its fingerprint is the SHA-256 of what `sha256sum` prints for its files. @throws InvalidFileError */
function readMspDirectory(directory: string) {
  if (!existsSync(join(directory, "cacerts")))
    throw new InvalidFileError("it is not an MSP directory with cacerts");
  const paths = readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => !entry.isDirectory())
    .map((entry) => join(entry.parentPath, entry.name))
    .sort();
  if (paths.length > 100) throw new InvalidFileError("it has more than 100 files");
  const files = new Map(paths.map((path) => [path, readExchangedFile(path)]));
  const textOf = (path: string) => fromFile(path, () => decodeText(files.get(path) ?? Buffer.of()));
  const base64 = (content: string | Buffer) => Buffer.from(content).toString("base64");
  const lists = Object.entries(mspDirectories).map(([field, name]) => [
    field,
    [...files]
      .filter(([path]) => path.startsWith(join(directory, name, "/")))
      .flatMap(([path, content]): (string | Buffer)[] =>
        name === "crls" ? [content] : certificatesIn(textOf(path)),
      )
      .map(base64),
  ]);
  const yaml = textOf(join(directory, "config.yaml"));
  let config: Record<string, Record<string, Record<string, string>> | undefined>;
  try {
    config = Object(parse(yaml));
  } catch {
    throw new InvalidFileError("its config.yaml is not YAML");
  }
  if (config.OrganizationalUnitIdentifiers)
    throw new InvalidFileError(
      "its config.yaml has OrganizationalUnitIdentifiers, which a bundle cannot have",
    );
  const units = ["Admin", "Client", "Peer", "Orderer"].flatMap((role) => {
    const { OrganizationalUnitIdentifier: name, Certificate: file } =
      config.NodeOUs?.[`${role}OUIdentifier`] ?? {};
    const certificate = file ? base64(files.get(join(directory, String(file))) ?? "missing") : undefined;
    return name
      ? [[`${role.toLowerCase()}_ou_identifier`, { organizational_unit_identifier: name, certificate }]]
      : [];
  });
  return {
    fingerprint: sha256(
      joinLines([...files].map(([path, content]) => `${sha256(content)}  ./${relative(directory, path)}`)),
    ),
    fields: {
      ...Object.fromEntries(lists),
      fabric_node_ous: { enable: Boolean(config.NodeOUs?.Enable), ...Object.fromEntries(units) },
    },
  };
}

/** `org` for a Fabric network. */
export const fabricPartners: PartnerExtension<{ readonly mspDir?: string }, ImportOptions> = {
  key: "fabric",
  title: "Fabric",
  export: {
    help: `
Writes the organisation's CA certificates, CRLs and endpoints as of the last pulumi up.`,
    examples: ["org export Org1 --stack prod", "org export Org1 --stack prod --msp-dir org1-msp"],
    options: [new Option("--msp-dir <directory>", "also write a public MSP directory, for configtxgen")],
  },
  import: {
    help: `
Imports a bundle, or with --msp-id a public MSP directory from other tools. The CAs and CRLs are used only for the
admission; afterwards, only the partner changes them. Import a bundle again when the partner's nodes have changed.`,
    examples: [
      "org import Org2.json --stack prod --channel trade",
      "org import org3/msp --stack prod --msp-id Org3MSP --peer peer0.org3.example.com:7051",
    ],
    options: [
      new Option("--channel <name...>", "admit the organisation to these channels"),
      new Option("--name <name>", "its name in the stack file (default: that in the bundle)"),
      new Option("--msp-id <id>", "the MSP ID, if the path is an MSP directory"),
      new Option("--peer <host:port...>", "with --msp-id: its peers; the first is its anchor peer"),
      new Option("--orderer <host:port...>", "with --msp-id: its orderers"),
      hostAliasOption(),
    ],
  },

  async exportFile(stackRef, name, { out, mspDir }) {
    const [{ plan }, operations] = await Promise.all([loadFabric(stackRef), readOperations(stackRef)]);
    const all = [...operations.organizations, ...(operations.ordering ?? [])];
    const {
      identities: { Admin },
      ...found
    } = selectNamed(all, "deployed organisation", name);
    if (!Admin) throw new Error(`${name} has no admin`);
    const admin = { mspId: found.mspId, certificate: Admin.certificate, privateKey: Admin.key };
    const deployed: PublicOrganization = found;
    const { signAs } = await import("../../actions/fabric/identity.js");
    const { bundleFieldsOf, bundleKind } = await import("../../topology/fabric/plan/bundle.js");
    const { mspConfig, readMsp } = await import("../../protocols/fabric/blocks/msp.js");
    const { warnings, ...nodes } = await publishedNodes(stackRef, plan, [name]);
    const { anchors = [] } = plan.networks.fabric.organizations.find((one) => one.name === name) ?? {};
    const fields = bundleFieldsOf(readMsp(mspConfig(deployed).serializeBinary()));
    const bundle: Bundle = {
      name,
      ...fields,
      signer: btoa(Admin.certificate),
      anchors: anchors.map(endpointText),
      ...nodes,
    };
    if (mspDir !== undefined && existsSync(mspDir))
      throw new UsageError(`${mspDir} exists; choose another directory`);
    if (deployed.clientCas && deployed.otherCas)
      logWarning(
        `this bundle lets the client CAs of ${name} issue admins and nodes. For an admission to a channel, export it after the CA rotation`,
      );
    if (mspDir !== undefined && deployed.clientCas)
      throw new UsageError(
        "--msp-dir cannot restrict client CAs to clients; the partner must import the bundle",
      );
    const { change, ...outcome } = exportOutcome(
      `the bundle of ${name}`,
      out,
      await signAs(admin, unsignedFile(bundleKind, bundle, new Date())),
    );
    const files = Object.entries(mspDirectories).flatMap(([field, directory]) =>
      fields[field as keyof typeof mspDirectories].map(
        (one, index) => [`${directory}/${index}.pem`, Buffer.from(one, "base64")] as const,
      ),
    );
    return {
      ...outcome,
      notice: joinLines(warnings),
      ...(change && {
        change: {
          ...change,
          async apply() {
            if (mspDir !== undefined)
              for (const [path, content] of [...files, ["config.yaml", nodeOUs] as const])
                writePublicFile(join(mspDir, path), content);
            return { ...(await change.apply()), notice: joinLines(warnings) };
          },
        },
      }),
    };
  },

  async importFile(stackRef, path, options, show) {
    const { plan, fabric } = await loadFabric(stackRef);
    const { mspId, channel: channels = [] } = options;
    const { bundle, text, fingerprint, partner } = await readPartner(plan, path, options);
    const { name } = partner;
    requireFreeName(plan, partner);
    for (const channel of channels) requireAdmissible(plan, channel);
    const confirm = fingerprintPrompt(path, fingerprint, options.fingerprint);
    const { reviewBundle, removalWarnings } = await import("./bundle-review.js");
    const changes = await reviewBundle(stackRef, plan, {
      path,
      partner,
      ...(mspId === undefined && { text }),
    });
    const file = fabric.partners[name]?.bundle ?? newCopyPath(stackRef, `${name}.json`);
    const nodes = [...bundle.peers, ...bundle.orderers].map((endpoint) => {
      const address = bundle.hosts[parseEndpoint(endpoint).host];
      return `${bundle.peers.includes(endpoint) ? "peer" : "orderer"} ${endpoint}${address ? ` at ${address}` : ""}`;
    });
    const admissions = plan.networks.fabric.channels
      .filter((one) => channels.includes(one.name) && !one.partners?.includes(name))
      .map(async ({ name: channel, chaincodes }) => [
        `admit it to channel ${channel}`,
        ...(await removalWarnings(stackRef, plan.networks.fabric, channel, partner)),
        ...chaincodes
          .filter(({ policy }) => policy.startsWith("/"))
          .map(
            (one) =>
              `warning: ${one.name} has the channel's endorsement policy, so its transactions may fail until ${name} runs it`,
          ),
      ]);
    const admitted = (await Promise.all(admissions)).flat();
    show(
      joinLines(
        listText(`import ${name} with MSP ID ${partner.mspId}`, [
          ...nodes,
          ...changes,
          ...admitted,
          `fingerprint: ${fingerprint}`,
        ]),
      ),
    );
    const report = { file, fingerprint, name, mspId: partner.mspId, channels, changes };
    const apply = async () => {
      writePublicFile(projectPath(stackRef, file), text);
      writeSetting(stackRef, "fabric", ["partners", name, "bundle"], file);
      writeSetting(stackRef, "fabric", ["partners", name, "fingerprint"], bundle.fingerprint);
      for (const channel of channels) {
        const members = new Set([...(fabric.channels[channel]?.organizations ?? []), name]);
        writeSetting(stackRef, "fabric", ["channels", channel, "organizations"], [...members]);
      }
      return {
        report,
        text: `wrote ${file} and the stack file\nNext: pulumi up --stack ${stackRef.stack}\n`,
      };
    };
    return { report, change: { confirm, audit: { name, fingerprint }, apply } };
  },
};

/** Reads a partner's bundle, or its MSP directory with `--msp-id`. @throws UsageError */
async function readPartner(plan: PlanWithFabric, path: string, options: ImportOptions) {
  const { bundleKind, partnerOf, readBundle } = await import("../../topology/fabric/plan/bundle.js");
  const { mspId, peer: peers = [], orderer: orderers = [] } = options;
  if (mspId === undefined && (options.peer ?? options.orderer ?? options.hostAlias))
    throw new UsageError("--peer, --orderer and --host-alias apply only with --msp-id");
  const { organizations, ordering, partners = [] } = plan.networks.fabric;
  return fromFile(path, () => {
    const directory = mspId === undefined ? undefined : readMspDirectory(path);
    const nodes = { anchors: peers.slice(0, 1), peers, orderers, hosts: aliasesIn(options) };
    const content = {
      name: options.name ?? mspId?.replace(/(?<=.)MSP$/, ""),
      msp_id: mspId,
      ...directory?.fields,
      ...nodes,
    };
    const text = directory ? sealedText(seal(bundleKind, content, new Date())) : readExchangedText(path);
    const bundle = readBundle(text);
    requireUnexpired(bundle, new Date());
    const partner = partnerOf(options.name ?? bundle.name, bundle);
    requireDistinct(partner, [
      ...organizations,
      ...ordering.organizations,
      ...partners.filter(({ name }) => name !== partner.name),
    ]);
    const invitations = plan.networks.fabric.channels.flatMap(({ invitation }) => invitation ?? []);
    requireOwnHosts(partner, [...partners, ...invitations]);
    const known = partners.find(({ name }) => name === partner.name);
    if (known && known.mspId === partner.mspId && Date.parse(known.expires) > Date.parse(bundle.expires))
      throw new InvalidFileError(`it is older than the bundle of ${known.name} that the stack has`);
    return { bundle, text, partner, fingerprint: directory?.fingerprint ?? bundle.fingerprint };
  });
}

function requireFreeName(
  plan: PlanWithFabric,
  { name, mspId }: { readonly name: string; readonly mspId: string },
): void {
  const { organizations, ordering, partners = [] } = plan.networks.fabric;
  const namesake = [...organizations, ...ordering.organizations, ...partners].find(
    (one) => one.name.toLowerCase() === name.toLowerCase() && (one.mspId !== mspId || one.name !== name),
  );
  if (namesake || !/^[A-Za-z][A-Za-z0-9-]*$/.test(name))
    throw new UsageError(
      `the name ${name} is ${namesake ? `that of ${namesake.mspId}` : "invalid"}; choose another with --name`,
    );
}

/** @throws UsageError unless this stack can admit a partner to the channel */
function requireAdmissible(plan: PlanWithFabric, channel: string): void {
  const { chaincodes, invitation } = selectNamed(plan.networks.fabric.channels, "channel", channel);
  if (invitation)
    throw new UsageError(`only the stack that created ${channel} admits organisations to it; omit --channel`);
  const derived = chaincodes.find(({ sequence }) => sequence === undefined);
  if (derived)
    throw new UsageError(
      `all owners must approve the same sequence. First set fabric.channels.${channel}.chaincodes.${derived.name}.sequence to the one that npx consortium chaincode list shows`,
    );
}
