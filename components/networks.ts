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

/** The kinds of networks, in the order in which they are created. */
const kinds: readonly KindComponents[] = [fabricComponents, fiscoComponents, wefeComponents];

/** The outputs of a stack. */
export interface StackOutputs extends Partial<OwnOutputs> {
  /** `name → address` of the services that are dialled from outside. */
  readonly endpoints: Readonly<Record<string, string>>;
  /** On a cluster with a way in: `name → host:port` for applications outside it. `endpoints` are then for those inside. */
  readonly outside?: Ground["outside"];
  /** End of validity by certificate, ISO 8601. */
  readonly certificates: pulumi.Output<Readonly<Record<string, string>>>;
  /** What day-2 verbs need to operate the stack. Secret. */
  readonly operations: pulumi.Output<unknown>;
  /** Versions of each network, by its kind, and of the images. */
  readonly versions: Readonly<Record<string, string | Readonly<Record<string, string>>>>;
}

/**
 * Creates the networks that a stack describes: first each network's founding record, then the ground that they share,
 * then what runs on it.
 * @param parent the common parent of all resources; the top of the stack by default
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
