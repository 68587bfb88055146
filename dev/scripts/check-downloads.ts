/** Checks that every default image and URL exists. Prints one line for each, and exits with 1 if one does not. */

import { messageOf } from "../../src/runtime/ssh/errors.js";
import { defaultDownloads } from "./downloads.js";

for (const { name, check } of await defaultDownloads()) {
  try {
    await check();
    console.log(`found   ${name}`);
  } catch (error) {
    console.log(`FAILED  ${name}: ${messageOf(error).replace(`${name}: `, "")}`);
    process.exitCode = 1;
  }
}
