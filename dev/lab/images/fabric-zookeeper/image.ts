import { checkoutPath } from "../../../../src/runtime/checkout.js";
import { baseEntries } from "../base.js";
import { type LabImage, originLabels, searchPath } from "../image.js";
import { jarEntries, loggingVariable, noStartScript } from "../java.js";
import { jreEntries } from "../jre.js";
import { fileEntry } from "../layer.js";

const folder = checkoutPath("dev", "lab", "images", "fabric-zookeeper");
const home = "/apache-zookeeper-3.8.4-bin";
/** As in the official image. */
const zookeeperUser = 1000;

/** See README.md in this directory. */
export const fabricZookeeper: LabImage = {
  name: "fabric-zookeeper",
  version: "3.8.4",
  inputs: [
    folder,
    ...["base.ts", "java.ts", "jre.ts"].map((file) => checkoutPath("dev", "lab", "images", file)),
  ],
  async content(onLine) {
    const owned = ["/conf", "/data", "/datalog", "/logs"];
    return {
      config: {
        env: [
          `PATH=${home}/bin:/opt/java/bin:${searchPath.replace("PATH=", "")}`,
          "JAVA_HOME=/opt/java",
          loggingVariable,
        ],
        entrypoint: noStartScript,
        workingDir: home,
        volumes: ["/data", "/datalog", "/logs"],
        ports: ["2181/tcp", "2888/tcp", "3888/tcp", "8080/tcp"],
        labels: originLabels("fabric-zookeeper", "3.8.4", "Maven Central, OpenJDK of this machine"),
      },
      layers: [
        await baseEntries({ zookeeper: zookeeperUser }, ["nc", "wget"]),
        await jreEntries(onLine),
        [
          ...(await jarEntries(`${folder}/pom.xml`, `${home}/lib`, onLine)),
          await fileEntry(`${home}/bin/zkCli.sh`, `${folder}/zkCli.sh`),
          ...owned.map((path) => ({ kind: "directory", path, owner: zookeeperUser }) as const),
        ],
      ],
    };
  },
};
