/** Entry point of the CLI, run by ./consortium. */
import { load } from "../../bundle.mjs";

await load("cli/main");
