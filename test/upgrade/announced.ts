/** The services whose containers an upgrade replaces according to the changelog, by fixture. */
const replaced: Readonly<Record<string, RegExp>> = {
  "0.2.0/bft": /^orderer\d\./,
  "0.2.0/monitoring": /^(exporter-s\d|prometheus)$/,
  "0.2.0/wefe": /^(union|alpha)-/,
  "0.3.0/monitoring": /^(exporter-s\d|prometheus)$/,
  "0.3.0/wefe": /^(union|alpha)-/,
};

/** The peers of every Fabric network of 0.2.0 and 0.3.0 get the gateway's limit. */
const peer = /^\w+\.org\d+\.example\.com$/;

/** @param fixture `VERSION/NAME` */
export function isReplacementAnnounced(fixture: string, service: string): boolean {
  const getsLimit = /^0\.[23]\.0\//.test(fixture) && peer.test(service);
  return getsLimit || (replaced[fixture]?.test(service) ?? false);
}
