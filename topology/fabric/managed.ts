import { sha256 } from "../sha256.js";
import { consenterSetting, organizationGroups, type Scope, type Settings } from "./blocks/index.js";

/**
 * `COUNT:CHECKSUM` for every setting that the stack file has or had: how often it changed, and to what. The count makes the
 * revert of a failed change a change too, since the channel may already have taken the failed one.
 */
export type Revisions = Readonly<Record<string, string>>;

/** What the stack has ever put into a channel. Nothing else is removed from it. */
export interface Managed {
  /** MSP ids. */
  readonly organizations: readonly string[];
  /** `host:port` of consenters. */
  readonly consenters: readonly string[];
  readonly revisions: Revisions;
}

/** The result of a channel's last successful update. Earlier releases recorded no revisions. */
export interface Applied {
  readonly revisions?: Revisions;
}

const checksum = (value: string | undefined) => (value === undefined ? "" : sha256(value).slice(0, 12));

/** Revisions of the settings that an earlier release applied. Only these have the count 0. */
export function baselineRevisions(settings: Settings): Revisions {
  return Object.fromEntries(Object.entries(settings).map(([name, value]) => [name, `0:${checksum(value)}`]));
}

/** The revisions once the stack file has these settings. */
export function nextRevisions(before: Revisions, settings: Settings): Revisions {
  return Object.fromEntries(
    Object.keys({ ...before, ...settings }).map((name) => {
      const [count = "0", was] = before[name]?.split(":") ?? [];
      const is = checksum(settings[name]);
      return [name, `${Number(count) + (is === was ? 0 : 1)}:${is}`];
    }),
  );
}

/** The settings that were edited since the last successful update. The preview shows them, and only they are changed. */
export function pendingSettings(revisions: Revisions, applied: Applied): string[] {
  return Object.entries(revisions)
    .filter(([name, is]) => (applied.revisions ? applied.revisions[name] !== is : !is.startsWith("0:")))
    .map(([name]) => name)
    .sort();
}

/** What an update may change. @param applied undefined when its step is created or replaced: all that the stack manages */
export function updateScope(
  { organizations, consenters, revisions }: Managed,
  applied: Applied | undefined,
): Scope {
  const pending = new Set(pendingSettings(revisions, applied ?? { revisions: {} }));
  // Members that a failed run of an earlier release added have no revision.
  const members = [
    ...consenters.map(consenterSetting),
    ...organizationGroups.flatMap((path) => organizations.map((mspId) => [...path, mspId].join("/"))),
  ];
  if (!applied) for (const name of members) pending.add(name);
  return (name) => pending.has(name);
}

/** Anchor peers by organisation, as `host:port` list, with how often the stack file has changed them. */
export type AnchorRevisions = Readonly<Record<string, { readonly peers: string; readonly revision: number }>>;

/** Counts as `nextRevisions` does. Leaving the channel is a change too: the anchor peers go with the organisation. */
export function nextAnchorRevisions(
  before: AnchorRevisions,
  now: Readonly<Record<string, string>>,
): AnchorRevisions {
  return Object.fromEntries(
    Object.keys({ ...before, ...now })
      .sort()
      .map((name) => {
        const [was, peers] = [before[name], now[name] ?? ""];
        return [name, was?.peers === peers ? was : { peers, revision: (was?.revision ?? 0) + 1 }];
      }),
  );
}
