import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { mirrorOf } from "./debian-base.js";

const targets = `http://mirror.example/extra stable main
http://mirror.example/debian/ bookworm-updates main
http://mirror.example/debian/ bookworm contrib
http://mirror.example/debian/ bookworm main
`;

test("the mirror is taken from the apt source for the release's main component, and other sources are ignored", () => {
  expect(mirrorOf(targets, "bookworm")).toBe("http://mirror.example/debian");
  expect(mirrorOf(targets, "trixie")).toBeUndefined();
});

test.each(["mirror+file:", "mirror+file://"])(
  "a source with %s selects the list's first mirror",
  (scheme) => {
    const list = join(mkdtempSync(join(tmpdir(), "mirrors-")), "debian.list");
    writeFileSync(
      list,
      "# nearest first\n\nhttps://one.example/debian/\tpriority:1\nhttps://two.example/debian\n",
    );
    expect(mirrorOf(`${scheme}${list}/ bookworm main\n`, "bookworm")).toBe("https://one.example/debian");
  },
);
