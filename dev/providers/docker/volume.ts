import type { Fields } from "../rpc/fields.js";
import type { Created, Kind, Operation, Recorded } from "../rpc/kind.js";
import type { Props } from "../rpc/values.js";
import { labelMap } from "./container-spec.js";
import type { Engine } from "./engine.js";

/** The parts of a volume that are used. */
interface InspectedVolume {
  readonly Name: string;
  readonly Driver: string;
  readonly Mountpoint: string;
}

/** Implements docker.Volume for one daemon. */
export function volumeKind(engine: () => Engine): Kind {
  return {
    required: [],
    optional: ["driver", "driverOpts", "labels", "name"],
    refused: { cluster: "cluster volumes need a swarm" },
    computed: ["mountpoint"],
    autonamed: true,
    replaces: () => true,
    sets: ["labels"],
    defaults: { driver: "local" },
    create: (operation, inputs) => create(engine(), operation, inputs),
    read: (operation, recorded) => read(engine(), operation, recorded),
    delete: (operation, recorded) => remove(engine(), operation, recorded),
  };
}

/** Reuses an existing volume of the same name without a word, like the official provider. */
async function create(engine: Engine, operation: Operation, inputs: Fields): Promise<Created> {
  const name = inputs.requiredText("name");
  const labels = labelMap(inputs.objects("labels"));
  const { body } = await engine.json<InspectedVolume>({
    what: `create volume ${name}`,
    method: "POST",
    path: "/volumes/create",
    body: {
      Name: name,
      Driver: inputs.text("driver") ?? "local",
      DriverOpts: inputs.textMap("driverOpts") ?? {},
      Labels: labels,
    },
    signal: operation.signal,
  });
  return { id: body.Name, outputs: outputsOf(body) };
}

async function read(engine: Engine, operation: Operation, { id }: Recorded) {
  const { status, body } = await engine.json<InspectedVolume>({
    what: `inspect volume ${id}`,
    method: "GET",
    path: `/volumes/${encodeURIComponent(id)}`,
    allowed: [404],
    signal: operation.signal,
  });
  return status === 404 ? undefined : { inputs: {}, outputs: outputsOf(body) };
}

async function remove(engine: Engine, operation: Operation, { id }: Recorded): Promise<void> {
  await engine.json({
    what: `remove volume ${id}`,
    method: "DELETE",
    path: `/volumes/${encodeURIComponent(id)}`,
    allowed: [404],
    signal: operation.signal,
  });
}

function outputsOf(volume: InspectedVolume): Props {
  return { mountpoint: volume.Mountpoint };
}
