import { expect, test } from "vitest";
import type { VendorArchive } from "../../../plan/images/archive-image.js";
import { archiveArchitectureFindings, type NeededVendorImage, vendorImageFindings } from "./images.js";

const idOf = (letter: string) => `sha256:${letter.repeat(64)}`;
const image = (letter: string, architecture: string, ...tags: string[]) => ({
  tags,
  id: idOf(letter),
  architecture,
  manifestDigest: idOf(letter),
});
const x86: VendorArchive = {
  path: "vendor/x86_64/allImages.tar",
  arch: "amd64",
  images: [image("a", "amd64", "mysql:5.7.24", "wefe/mysql:5.7"), image("b", "amd64", "wefe/board:3.8.3")],
};
const arm: VendorArchive = {
  path: "vendor/aarch64/allImages.tar",
  arch: "arm64",
  images: [image("c", "arm64", "hub.example.com/library/mysql:5.7.24"), image("d", "amd64", "wefe/flow:1")],
};
const need = (
  reference: string,
  ...architectures: NeededVendorImage["architectures"]
): NeededVendorImage => ({
  reference,
  service: "mysql",
  place: { file: "mysql/docker-compose.yml", line: 3 },
  architectures,
});
const path = "wefe.package: mysql/docker-compose.yml:3 services.mysql.image";

test("the image that a compose file names is found in the archive of each architecture", () => {
  const findings = vendorImageFindings([need("hub.example.com/mysql:5.7.24", "amd64", "arm64")], [x86, arm]);
  expect(findings).toEqual([]);
});

test.each([
  {
    why: "no archive contains the image",
    needed: need("redis:6", "amd64"),
    archives: [x86],
    finding: { rule: "package-image-missing", message: "no archive for amd64 holds the image redis:6" },
  },
  {
    why: "the archive has a different tag",
    needed: need("mysql", "amd64"),
    archives: [x86],
    finding: {
      rule: "package-image-missing",
      message: "no archive for amd64 holds the image mysql",
      found: "other tags: mysql:5.7.24",
    },
  },
  {
    why: "only the archive of another architecture contains the image",
    needed: need("wefe/board:3.8.3", "arm64"),
    archives: [x86, arm],
    finding: { rule: "package-image-missing", found: "only among the archives for amd64" },
  },
  {
    why: "the image and its archive have different architectures",
    needed: need("wefe/flow:1", "arm64"),
    archives: [arm],
    finding: {
      rule: "package-image-architecture",
      message: "the image wefe/flow:1 is for amd64",
      allowed: "arm64",
    },
  },
  {
    why: "two archives contain different images of that name",
    needed: need("mysql:5.7.24", "amd64"),
    archives: [
      x86,
      { path: "extra.tar", arch: "amd64" as const, images: [image("e", "amd64", "mysql:5.7.24")] },
    ],
    finding: {
      rule: "package-image-twice",
      found: `vendor/x86_64/allImages.tar has ${idOf("a")}, extra.tar has ${idOf("e")}`,
    },
  },
])("an unusable image is reported: $why", ({ needed, archives, finding }) => {
  const findings = vendorImageFindings([needed], archives);
  expect(findings).toMatchObject([{ path, severity: "error", ...finding }]);
});

test("the matching image is selected from a multi-architecture archive", () => {
  const both = [image("f", "arm64", "redis:6"), image("g", "amd64", "redis:6")];
  const archives: VendorArchive[] = [
    { path: "both.tar", arch: "amd64", images: both },
    { path: "both.tar", arch: "arm64", images: both },
  ];
  const findings = vendorImageFindings([need("redis:6", "amd64", "arm64")], archives);
  expect(findings).toEqual([]);
});

test("the same image in two archives counts once", () => {
  const again = { ...x86, path: "again.tar" };
  expect(vendorImageFindings([need("mysql:5.7.24", "amd64")], [x86, again])).toEqual([]);
});

test.each([
  { why: "of its listed architecture is accepted", archive: x86, findings: [] },
  { why: "of several architectures is accepted", archive: arm, findings: [] },
  {
    why: "of only another architecture is reported",
    archive: { ...x86, arch: "arm64" as const },
    findings: [
      {
        path: "wefe.package.images.arm64",
        rule: "package-image-architecture",
        severity: "error",
        message: "the archive vendor/x86_64/allImages.tar holds no image for arm64",
        found: "2 images for amd64: mysql:5.7.24, wefe/mysql:5.7, wefe/board:3.8.3",
        allowed: "images for arm64",
        remedy: "get the vendor's archive for arm64, or list this archive under amd64",
      },
    ],
  },
])("an archive with images $why", ({ archive, findings }) => {
  expect(archiveArchitectureFindings(archive)).toEqual(findings);
});
