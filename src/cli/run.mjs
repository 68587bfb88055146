#!/usr/bin/env node
/** Entry point of the CLI. */
import { load } from "../../bundle.mjs";

void load("cli/main");
