import { UsageError } from "../../operations/errors.js";
import { joinLines } from "../../operations/text/lines.js";
import { table } from "../../operations/text/table.js";
import { shortId } from "../../topology/plan/images/catalogue.js";
import { pulledSources, pullReference, releaseArchives } from "../../topology/plan/images/sources.js";
import type { CliCommand } from "../command.js";
import { loadStackImages, pinImages, pinReleases, writeLock } from "./lock.js";

const details = `
Resolves the tag of each image that the stack pulls, and writes its digest to Pulumi.<stack>.images.lock. Commit that
file. Existing entries stay unchanged, also after an upgrade of this tool, until you change the image's version or
reference or pass --update. The command checks that the registry or mirror still has their digests.
It also downloads the release archives from which images are built, and pins their SHA-256.

The command connects to the registries, not to the servers, and needs no Docker Engine. It uses HTTPS_PROXY and
NO_PROXY, and logs in with images.credentials or with the login that docker login stored.

Examples:
  npx consortium images pin --stack prod
  npx consortium images pin --stack prod --update --dry-run
  npx consortium images pin --stack prod --update mycc

Exit status:
  0  every image is pinned
  2  an image could not be resolved; nothing was written`;

export const pin: CliCommand<{ readonly update?: true | readonly string[] }> = {
  name: "pin",
  summary: "Resolve image tags to digests in the lock file",
  details,
  needs: "stack",
  configure: (command) =>
    command.option(
      "--update [images...]",
      "resolve these images again, even if they are pinned (default: all)",
    ),
  dryRun: "print the digests without writing the lock file",
  json: "print the images as JSON [{name, reference, architectures, change}]",
  async run({ stackRef, options: { update = [] } }) {
    const stack = await loadStackImages(stackRef);
    const { settings } = stack;
    const names = [...pulledSources(settings), ...releaseArchives(settings)].map(({ name }) => name);
    const updated = update === true ? names : update;
    const unknown = updated.find((name) => !names.includes(name));
    if (unknown !== undefined)
      throw new UsageError(`--update: the stack pulls no image ${unknown}; choose from ${names.join(", ")}`);
    const { file = "", images: before } = settings.imageLock ?? {};
    const kept = new Map([...(before ?? [])].filter(([name]) => !updated.includes(name)));
    const pinned = await pinImages(stack, pulledSources({ ...settings, imageLock: { file, images: kept } }));
    const releases = await pinReleases(
      stack,
      releaseArchives(settings).map((one) =>
        updated.includes(one.name) ? { ...one, sha256: undefined } : one,
      ),
    );
    const changeOf = (old: string | undefined, now: string) =>
      old === now ? "unchanged" : old === undefined ? "added" : "updated";
    const report = pinned.map(({ source, manifests }) => {
      return {
        name: source.name,
        reference: pullReference(source, settings.images.mirror),
        architectures: [...manifests.keys()].sort(),
        change: source.locked
          ? changeOf(before?.get(source.name)?.digest, source.locked.digest)
          : "in the stack file",
      };
    });
    for (const { name, key, location, sha256, architecture } of releases)
      report.push({
        name,
        reference: `${location}@sha256:${sha256}`,
        architectures: [architecture],
        change: changeOf(settings.imageLock?.releases?.[key], sha256),
      });
    const rows = report.map(({ name, reference, architectures, change }) => {
      const [image = "", digest = ""] = reference.split("@");
      return [name.replace(/@.*/, ""), image, shortId(digest), architectures.join(","), change];
    });
    if (rows.length === 0)
      return { report, text: "The stack pulls no images; they all come from archives\n" };
    const lines = table([["NAME", "IMAGE", "DIGEST", "ARCH", "CHANGE"], ...rows]);
    const apply = async () => {
      writeLock(stack, pinned, releases);
      const changed = report.some(({ change }) => change === "added" || change === "updated");
      const summary = changed
        ? `Wrote ${file}. Commit it, then run pulumi up`
        : "Every image was already pinned";
      return { report, text: joinLines(lines, "", summary) };
    };
    return { report, text: joinLines(lines), change: { confirm: false, audit: { update: updated }, apply } };
  },
};
