import * as pulumi from "@pulumi/pulumi";
import { referencesByName } from "../topology/images/catalogue.js";
import { hasCluster } from "../topology/model/plan.js";
import { DockerGround } from "./docker/ground.js";
import { fabricComponents } from "./fabric/kind.js";
import { fiscoComponents } from "./fisco/kind.js";
import { refuseContradictions } from "./founding.js";
import type { Ground, GroundArgs } from "./ground.js";
import type { KindComponents, MadeNetwork, OwnOutputs } from "./kind.js";
import { KubernetesGround } from "./kubernetes/ground.js";
import { revision } from "./revision.js";
import type { CheckedStack } from "./stack.js";
import { wefeComponents } from "./wefe/kind.js";

/** The network types, in creation order. */
const kinds: readonly KindComponents[] = [fabricComponents, fiscoComponents, wefeComponents];

/** The outputs of a stack. */
export interface StackOutputs extends Partial<OwnOutputs> {
  /** `name → address` of the services that clients connect to. */
  readonly endpoints: Readonly<Record<string, string>>;
  /** On a cluster with external access: `name → host:port` for external clients. `endpoints` are then in-cluster. */
  readonly outside?: Ground["outside"];
  /** Expiry date by certificate, ISO 8601. */
  readonly certificates: pulumi.Output<Readonly<Record<string, string>>>;
  /** Inputs for day-2 commands. Secret. */
  readonly operations: pulumi.Output<unknown>;
  /** Versions of the networks, by type, and of the images. */
  readonly versions: Readonly<Record<string, string | Readonly<Record<string, string>>>>;
}

/**
 * Creates a stack's networks: first their genesis records, then the shared deployment target, then their services.
 * @param parent the common parent of all resources; by default, the root stack resource
 */
export function makeNetworks(stack: CheckedStack, parent?: pulumi.Resource): StackOutputs {
  const { secrets, previous } = stack;
  const plan = kinds.reduce((known, kind) => {
    const reconciled = kind.reconcile?.(known, previous);
    refuseContradictions(known.stack, reconciled?.findings ?? []);
    return reconciled?.plan ?? known;
  }, stack.plan);
  const networks = kinds.flatMap((kind) => {
    const network = kind.make(plan, parent, previous);
    return network ? [{ ...kind, network }] : [];
  });
  const holder = networks.find(({ holdsGround }) => holdsGround);
  const [issued, resolveIssued] = pulumi.deferredOutput<unknown>();
  const args: GroundArgs = {
    stack: { ...stack, plan },
    founded: (id) => networks.reduce((known, { network }) => network.founded?.(known) ?? known, id),
    revision: (network, checked) =>
      revision(
        { plan, record: stack.record, previous, network, checked, certificates: issued },
        parent ? { parent } : {},
      ),
  };
  const place = holder
    ? { name: holder.key, parent: holder.network, before: { parent } }
    : { name: "network", ...(parent ? { parent } : {}) };
  const ground: Ground = hasCluster(plan)
    ? new KubernetesGround(plan, args, place)
    : new DockerGround(args, place);
  const made = new Map<string, MadeNetwork>();
  for (const { key, network } of networks) made.set(key, network.makeOn(ground, { secrets, made }));
  const all = [...made.values()];
  const certificates = pulumi
    .all(all.map((one) => one.certificates))
    .apply((known) => Object.assign({}, ...known));
  resolveIssued(certificates);
  return {
    ...Object.assign({}, ...all.map(({ own }) => own)),
    endpoints: Object.assign({}, ...all.map(({ endpoints }) => endpoints)),
    ...(plan.cluster?.outside ? { outside: ground.outside } : {}),
    certificates,
    operations:
      all.map(({ operations }) => operations).find((told) => told !== undefined) ??
      pulumi.secret({ stack: plan.stack }),
    versions: {
      ...Object.fromEntries(
        [...made].flatMap(([key, { version }]) => (version === undefined ? [] : [[key, version]])),
      ),
      images: referencesByName(stack.images),
    },
  };
}
