/** Returns labels that mark an image as a stub for software that is unavailable in the lab. */
export function stubLabels(name: string, plays: string, version: string): Readonly<Record<string, string>> {
  return {
    "consortium.lab.origin": "stub, written for the lab; not the software of that name",
    "consortium.lab.stub": plays,
    "org.opencontainers.image.title": `${name} (lab stub)`,
    "org.opencontainers.image.version": version,
  };
}
