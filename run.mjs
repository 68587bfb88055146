/** Entry point of the Pulumi program, exported as `consortium/program`. */
import { load } from "./bin/bundle.mjs";

export default (await load("index")).default;
