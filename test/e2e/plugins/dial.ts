/** Connects to the server in `TARGET` as a gate does: through the SSH broker if one is running, otherwise directly. */
import { dial } from "../../../src/runtime/ssh/index.js";

const connection = await dial(JSON.parse(process.env.TARGET ?? ""));
process.stdout.write((await connection.exec("echo dialled")).stdout);
process.stdout.write(process.env.CONSORTIUM_SSH_BROKER === undefined ? "directly\n" : "through the broker\n");
await connection.close();
