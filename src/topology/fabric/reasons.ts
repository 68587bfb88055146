import type { KnownReason } from "../model/known-reason.js";

/** Peer log messages about CouchDB failures (Fabric 2.4 to 3.1), with explanations. */
export const couchdbReasons: readonly KnownReason[] = [
  {
    said: /unexpected format\. db info = \[CouchDB for state database\]/,
    means:
      "its CouchDB contains databases that it did not create. A peer needs a dedicated CouchDB that is empty at first start; peer node upgrade-dbs does not help",
  },
  {
    said: /Check the admin username and password|Status Code:401/,
    means: "its CouchDB rejects its password",
  },
  {
    said: /unable to connect to CouchDB, check the hostname and port|error during commit to txmgr.*connection refused/,
    means: "its CouchDB did not respond",
  },
];
