import {
  channelRoot,
  type Genesis,
  type Scope,
  type Settings,
  settingsOf,
} from "../../../protocols/fabric/blocks/index.js";
import { sha256 } from "../../../protocols/formats/sha256.js";
import type { Waiting } from "../../../state/actions.js";

/**
 * Maps each current or former stack file setting to `COUNT:CHECKSUM` (change count, checksum of the latest value). The
 * count ensures that reverting a failed change triggers an update, since the channel may have applied that change.
 */
export type Revisions = Readonly<Record<string, string>>;

/** Everything that the stack has ever added to a channel. The stack removes only these items. */
export interface Managed {
  /** MSP ids. */
  readonly organizations: readonly string[];
  /** `host:port` of consenters. */
  readonly consenters: readonly string[];
  readonly revisions: Revisions;
}

/** The result of a channel's last successful update. */
export interface Applied extends Waiting {
  readonly revisions?: Revisions;
  /** The files of the waiting updates. */
  readonly proposals?: readonly string[];
  /** The MSP IDs of the stack's organisations that are still waiting for admission. */
  readonly absent?: readonly string[];
}

/** Returns the settings of a channel that a stack manages. A partner manages everything in its own group. */
export function managedSettings(desired: Genesis, kind: "system" | "application"): Settings {
  const foreign = (desired.partners ?? []).flatMap(({ mspId }) => [`MSP/${mspId}/`, `Application/${mspId}/`]);
  return Object.fromEntries(
    Object.entries(settingsOf(channelRoot(desired, kind))).filter(([name, value]) =>
      desired.invited
        ? value === "member" ||
          /^MSP\/|^\w+\/[^/]+\/Policies\/|^Orderer\/(Consenters|[^/]+\/Endpoints)\//.test(name)
        : !foreign.some((prefix) => name.startsWith(prefix)),
    ),
  );
}

const checksum = (value: string | undefined) => (value === undefined ? "" : sha256(value).slice(0, 12));

/** Returns the revisions after the stack file changes to these settings. */
export function nextRevisions(before: Revisions, settings: Settings): Revisions {
  return Object.fromEntries(
    Object.keys({ ...before, ...settings }).map((name) => {
      const [count = "0", was] = before[name]?.split(":") ?? [];
      const is = checksum(settings[name]);
      return [name, `${Number(count) + (is === was ? 0 : 1)}:${is}`];
    }),
  );
}

/** Returns the settings edited since the last successful update. Only these are previewed and changed. */
export function pendingSettings(revisions: Revisions, applied: Applied): string[] {
  return Object.entries(revisions)
    .filter(([name, is]) => applied.revisions?.[name] !== is)
    .map(([name]) => name)
    .sort();
}

/**
 * Returns the settings that an update may change.
 * @param applied undefined if the action is created or replaced; the scope is then everything that the stack manages
 */
export function updateScope({ revisions }: Managed, applied: Applied | undefined): Scope {
  const pending = new Set(pendingSettings(revisions, applied ?? { revisions: {} }));
  return (name) => pending.has(name);
}

/** Anchor peers by organisation, as a `host:port` list with a change count. */
export type AnchorRevisions = Readonly<Record<string, { readonly peers: string; readonly revision: number }>>;

/** Counts changes like `nextRevisions`. Leaving the channel counts too, since it removes the anchor peers. */
export function nextAnchorRevisions(
  before: AnchorRevisions,
  now: Readonly<Record<string, string>>,
): AnchorRevisions {
  return Object.fromEntries(
    Object.keys({ ...before, ...now })
      .sort()
      .map((name) => {
        const was = before[name];
        const peers = now[name] ?? "";
        return [name, was?.peers === peers ? was : { peers, revision: (was?.revision ?? 0) + 1 }];
      }),
  );
}
