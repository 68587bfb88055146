import { services } from "../stubs/wefe/services.js";

/** Image tags in the package, by lab image. */
export const packageTags: Readonly<Record<string, readonly string[]>> = {
  mariadb: ["wefe-fixture/mariadb:10.11"],
  // This image is the real MongoDB. Its tag is not renamed, because the plans and snapshots contain it.
  mongo: ["wefe-fixture/mongo-stand-in:5.0.21"],
  redis: ["wefe-fixture/redis:7.0"],
  nginx: ["wefe-fixture/nginx:1.22"],
  "fisco-bcos": ["wefe-fixture/fisco-bcos-stand-in:2.9.1"],
  "fisco-console": ["wefe-fixture/fisco-console-stand-in:2.9.2"],
  "wefe-stand-in": [
    "wefe-fixture/clickhouse-stand-in:22.8",
    "wefe-fixture/nacos-stand-in:2.2",
    ...Object.keys(services).map((name) => `wefe-fixture/${name}-stand-in:3.8.3`),
  ],
};
