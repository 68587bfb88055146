import type { Fields } from "../rpc/fields.js";
import type { Created, Kind, Operation, Recorded } from "../rpc/kind.js";
import type { Props } from "../rpc/values.js";
import { labelMap } from "./container-spec.js";
import { DockerError, type Engine, query } from "./engine.js";

/** The parts of a network that are used. */
interface InspectedNetwork {
  readonly Id: string;
  readonly Name: string;
  readonly Driver: string;
  readonly Scope: string;
  readonly Internal: boolean;
  readonly Options?: Readonly<Record<string, string>> | null;
  readonly IPAM: { readonly Config: readonly IpamConfig[] | null };
  readonly Containers?: Readonly<Record<string, { readonly Name: string }>>;
}

interface IpamConfig {
  readonly Subnet?: string;
  readonly Gateway?: string;
  readonly IPRange?: string;
  readonly AuxiliaryAddresses?: Readonly<Record<string, string>>;
}

/** Implements docker.Network for one daemon. */
export function networkKind(engine: () => Engine): Kind {
  return {
    required: [],
    optional: [
      "attachable",
      "driver",
      "ingress",
      "internal",
      "ipamConfigs",
      "ipamDriver",
      "ipamOptions",
      "ipv6",
      "labels",
      "name",
      "options",
    ],
    computed: ["driver", "internal", "ipamConfigs", "options", "scope"],
    readBack: ["options"],
    autonamed: true,
    replaces: () => true,
    sets: ["labels", "ipamConfigs"],
    create: (operation, inputs) => create(engine(), operation, inputs),
    read: (operation, recorded) => read(engine(), operation, recorded),
    delete: (operation, recorded) => remove(engine(), operation, recorded),
  };
}

async function create(engine: Engine, operation: Operation, inputs: Fields): Promise<Created> {
  const name = inputs.requiredText("name");
  const { signal } = operation;
  const other = (await list(engine, name, signal)).find((network) => network.Name === name);
  if (other !== undefined)
    throw new Error(
      `${engine.server}: a network named ${name} already exists and is not in this stack's state (id ${other.Id.slice(0, 12)}). ` +
        `If an earlier run was killed, run npx consortium recover update. Otherwise, remove or rename that network`,
    );
  // Do not cancel the requests below, because Docker would still create the network and the state would not record it.
  const { body } = await engine.json<{ Id: string }>({
    what: `create network ${name}`,
    method: "POST",
    path: "/networks/create",
    body: {
      Name: name,
      CheckDuplicate: true,
      Driver: inputs.text("driver") ?? "bridge",
      Internal: inputs.flag("internal") ?? false,
      Attachable: inputs.flag("attachable") ?? false,
      Ingress: inputs.flag("ingress") ?? false,
      EnableIPv6: inputs.flag("ipv6") ?? false,
      Options: inputs.textMap("options") ?? {},
      Labels: labelMap(inputs.objects("labels")),
      IPAM: {
        Driver: inputs.text("ipamDriver") ?? "default",
        Options: inputs.textMap("ipamOptions") ?? {},
        Config: inputs.objects("ipamConfigs").map((config) => ({
          Subnet: config.text("subnet"),
          Gateway: config.text("gateway"),
          IPRange: config.text("ipRange"),
          AuxiliaryAddresses: config.textMap("auxAddress"),
        })),
      },
    },
  });
  const created = await inspectNetwork(engine, body.Id);
  return { id: body.Id, outputs: created === undefined ? {} : outputsOf(created) };
}

async function read(engine: Engine, operation: Operation, { id }: Recorded) {
  const observed = await inspectNetwork(engine, id, operation.signal);
  return observed === undefined ? undefined : { inputs: {}, outputs: outputsOf(observed) };
}

async function remove(engine: Engine, operation: Operation, { id }: Recorded): Promise<void> {
  try {
    await engine.json({
      what: `remove network ${id.slice(0, 12)}`,
      method: "DELETE",
      path: `/networks/${id}`,
      allowed: [404],
      signal: operation.signal,
    });
  } catch (error) {
    const users = Object.values(
      (await inspectNetwork(engine, id, operation.signal).catch(() => undefined))?.Containers ?? {},
    );
    if (error instanceof DockerError && users.length > 0)
      throw new Error(
        `${error.message}. Containers still attached: ${users.map((user) => user.Name).join(", ")}`,
      );
    throw error;
  }
}

async function list(engine: Engine, name: string, signal: AbortSignal): Promise<InspectedNetwork[]> {
  const filters = JSON.stringify({ name: [name] });
  return (
    await engine.json<InspectedNetwork[]>({
      what: "list networks",
      method: "GET",
      path: `/networks${query({ filters })}`,
      signal,
    })
  ).body;
}

async function inspectNetwork(
  engine: Engine,
  id: string,
  signal?: AbortSignal,
): Promise<InspectedNetwork | undefined> {
  const { status, body } = await engine.json<InspectedNetwork>({
    what: `inspect network ${id}`,
    method: "GET",
    path: `/networks/${id}`,
    allowed: [404],
    ...(signal ? { signal } : {}),
  });
  return status === 404 ? undefined : body;
}

function outputsOf(network: InspectedNetwork): Props {
  return {
    driver: network.Driver,
    scope: network.Scope,
    internal: network.Internal,
    options: network.Options ?? {},
    ipamConfigs: (network.IPAM.Config ?? []).map((config) => ({
      subnet: config.Subnet ?? "",
      gateway: config.Gateway ?? "",
      ipRange: config.IPRange ?? "",
      auxAddress: config.AuxiliaryAddresses ?? {},
    })),
  };
}
