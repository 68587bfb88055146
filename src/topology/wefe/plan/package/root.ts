// Every Command loads this module, so it must import nothing.

/** The package's directory on a server (WeFe deployment manual, 2.1). */
export const packageRoot = "/opt/wefe";
