/** Connects to the server in `TARGET` as a gate does. */
import { dial } from "../../../src/runtime/ssh/index.js";

const connection = await dial(JSON.parse(process.env.TARGET ?? ""));
process.stdout.write((await connection.exec("echo dialled")).stdout);
await connection.close();
