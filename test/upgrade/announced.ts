/** The services whose containers an upgrade replaces according to the changelog, by fixture. */
const replaced: Readonly<Record<string, RegExp>> = {
  "0.2.0/monitoring": /^(exporter-s\d|prometheus)$/,
  "0.2.0/wefe": /^(union|alpha)-/,
  "0.3.0/monitoring": /^(exporter-s\d|prometheus)$/,
  "0.3.0/wefe": /^(union|alpha)-/,
};

/** The peers and orderers of every Fabric network of 0.2.0 and 0.3.0 get new variables, and CouchDB a new setting. */
const fabricNode = /^((couchdb-)?\w+\.org\d+|orderer\d+)\.example\.com$/;

/** So do the chaincodes. */
const chaincode = /^(?!couchdb-)\w+(-\w+){2,}\.org\d+\.example\.com$/;

/** @param fixture `VERSION/NAME` */
export function isReplacementAnnounced(fixture: string, service: string): boolean {
  const getsVariables =
    /^0\.[23]\.0\//.test(fixture) && (fabricNode.test(service) || chaincode.test(service));
  return getsVariables || (replaced[fixture]?.test(service) ?? false);
}
