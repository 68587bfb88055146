import { render } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { Api } from "../api.js";
import { Empty, Loaded, link, takeToken, useApi } from "./data.js";
import {
  Block,
  Blocks,
  Configuration,
  FoundTransaction,
  nameOf,
  Transaction,
  Transactions,
} from "./ledger.js";
import { Mark, Overview, verdictOf } from "./overview.js";

/** Returns the parts of the address's fragment, e.g. `block`, a ledger and a number. */
function readRoute(): string[] {
  takeToken();
  try {
    return location.hash.slice(2).split("/").map(decodeURIComponent);
  } catch {
    return ["invalid"];
  }
}

function App({ network }: { network: ReturnType<Api["network"]> }) {
  const [[page = "", subject = "", number, index = "0"], setRoute] = useState(readRoute);
  const status = useApi("status", {}, 10_000);
  const main = useRef<HTMLElement>(null);
  useEffect(() => {
    document.title = `${network.stack} · consortium`;
    addEventListener("hashchange", () => {
      setRoute(readRoute());
      main.current?.focus({ preventScroll: true });
      scrollTo(0, 0);
    });
  }, [network]);
  const ledger = network.ledgers.includes(subject) ? subject : undefined;
  const [level, verdict] = status.error
    ? (["warn", "Unknown"] as const)
    : status.data
      ? verdictOf(status.data)
      : [];
  const pages: Readonly<Record<string, () => preact.ComponentChildren>> = {
    "": () => (
      <Loaded query={status} loading="Querying the servers…">
        {(report) => <Overview report={report} network={network} />}
      </Loaded>
    ),
    transactions: () => <Transactions ledger={subject} last={number} />,
    blocks: () => <Blocks ledger={subject} last={number} />,
    configuration: () => <Configuration ledger={subject} />,
    block: () => <Block ledger={subject} number={number ?? ""} from={index} />,
    tx: () => <Transaction ledger={subject} number={number ?? ""} index={index} />,
    search: () => <FoundTransaction id={subject} />,
  };
  return (
    <>
      <header>
        <span class="brand">
          consortium <strong>{network.stack}</strong>
        </span>
        <nav aria-label="Main">
          <a href="#/" aria-current={page === "" && "page"}>
            Overview
          </a>
          {network.ledgers.map((one) => (
            <a key={one} href={link("transactions", one)} aria-current={one === ledger && "page"}>
              {nameOf(one)}
            </a>
          ))}
        </nav>
        {network.ledgers.length > 0 && <Search ledger={ledger ?? network.ledgers[0] ?? ""} />}
        <span class="verdict">
          <span role="status">
            {level && <Mark level={level} />} {verdict ?? "Checking…"}
          </span>
          {status.data && <small>{new Date(status.data.checkedAt).toLocaleTimeString()}</small>}
        </span>
      </header>
      <main ref={main} tabIndex={-1}>
        {Object.hasOwn(pages, page) ? pages[page]?.() : <Empty>There is no such page.</Empty>}
      </main>
    </>
  );
}

/** Opens a block of this ledger, or a transaction of any. The key `/` moves the focus here. */
function Search({ ledger }: { ledger: string }) {
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    addEventListener("keydown", (event) => {
      if (event.key !== "/" || event.target === input.current) return;
      event.preventDefault();
      input.current?.select();
      input.current?.focus();
    });
  }, []);
  const submit = (event: Event) => {
    event.preventDefault();
    const text = input.current?.value.trim() ?? "";
    if (text) location.hash = /^\d{1,15}$/.test(text) ? link("block", ledger, text) : link("search", text);
  };
  const hint = `Transaction ID, or block of ${nameOf(ledger)}`;
  return (
    <search>
      <form onSubmit={submit}>
        <input
          ref={input}
          type="search"
          aria-label={hint}
          placeholder={`${hint}   ( / )`}
          spellcheck={false}
        />
      </form>
    </search>
  );
}

function Root() {
  return (
    <Loaded query={useApi("network", {})} loading="Loading…">
      {(network) => <App network={network} />}
    </Loaded>
  );
}

takeToken();
render(<Root />, document.body);
