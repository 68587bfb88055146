# The safety checks of each file: calls and conditions that refuse or wait, to protect data, keys or availability.
# `npm run safety-checks` deletes each one, and verifies that its test fails.
#
#   call     The beginning of a call or an `if` statement, or a whole property that holds hooks. White space is ignored.
#   nth      Which one, if several begin like this.
#   instead  What a deleted call returns. Default: a resolved promise. A deleted condition is false.
#   test     The test file.
#   title    A regular expression that matches the failing test's name: `DESCRIBE > TITLE`.

src/operations/runner.ts:
  - call: if (confirmed.refused.length
    test: test/operations/runner.test.ts
    title: service stop .* writes nothing
  - call: if (current.refused.length
    test: test/operations/runner.test.ts
    title: service stop .* writes nothing
  - call: if (!isProcedure<Facts>(procedure)
    test: test/operations/unsafe.test.ts
    title: plan changes after the confirmation
  - call: withQuorumLock(
    instead: underLease()
    test: test/operations/runner.test.ts
    title: service stop .* writes nothing
  - call: conflictsOf(
    instead: '[]'
    test: test/operations/runner.test.ts
    title: during migrate:copy
  - call: if (!found)
    test: test/operations/unsafe.test.ts
    title: no journal can be read
  - call: hasPendingOperations(
    instead: 'false'
    test: test/operations/unsafe.test.ts
    title: an update was killed
  - call: checkSigners(
    instead: '{ findings: [] }'
    test: test/operations/replaced-server.test.ts
    title: while a signer is unavailable
  - call: observeClock(
    test: test/operations/unsafe.test.ts
    title: clock is wrong
  - call: requireLease(
    nth: 1
    test: test/operations/unsafe.test.ts
    title: hibernate stops if the lease is lost
  - call: if (statusIn(state).journal.serial
    test: test/operations/unsafe.test.ts
    title: another command writes the journal
  - call: requireLease(
    nth: 2
    test: test/operations/unsafe.test.ts
    title: recover update stops if the lease is lost

src/operations/operation.ts:
  - call: refusals(observed)
    instead: '[]'
    test: test/operations/unfit-members.test.ts
    title: service stop refuses a node

src/operations/command-context.ts:
  - call: withLease(
    instead: work()
    test: test/operations/runner.test.ts
    title: service stop .* writes nothing
  - call: if (problems.size
    test: src/operations/power/power.test.ts
    title: an unreachable server aborts

src/operations/stack/current-state.ts:
  - call: if (plan.isPlannedWithoutState
    test: src/operations/stack/current-state.test.ts
    title: computed with the state
  - call: requireCurrentState(
    nth: 1
    test: test/operations/backup.test.ts
    title: the state is stale
  - call: requireCurrentState(
    nth: 2
    test: test/operations/restore.test.ts
    title: in place > changes nothing if the state is stale
  - call: requireCurrent(
    test: test/operations/backup.test.ts
    title: the state is stale
  - call: readCurrentState(
    instead: exportState(stackRef)
    test: test/operations/backup.test.ts
    title: the state is stale

src/operations/stack/require-plan.ts:
  - call: requireMachines(
    test: test/operations/unsafe.test.ts
    title: recover node is refused if the machine

src/operations/stack/state.ts:
  - call: requireFormat(
    test: test/operations/unsafe.test.ts
    title: a later release has written the state
  - call: if (validated
    test: test/operations/restore.test.ts
    title: the state changes during the checks

src/operations/stack/exchange.ts:
  - call: requireReplaceable(
    nth: 1
    test: src/operations/stack/exchange.test.ts
    title: a received file
  - call: requireReplaceable(
    nth: 2
    test: src/operations/stack/exchange.test.ts
    title: an export does not replace

src/operations/power/hibernation.ts:
  - call: operationsOf(plan).requireDurableVolumes(
    test: test/operations/unsafe.test.ts
    title: hibernate is refused if a volume
  - call: unableToWake(
    instead: '[]'
    test: test/operations/unfit-members.test.ts
    title: would not wake
  - call: partnerOutages(
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: other owners need the orderers
  - call: startGuards(
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: wake stops if a start would undo
  - call: waitForRecorded(
    test: test/operations/hibernation.test.ts
    title: a ledger is lower
  - call: lostMembers(
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: wake is refused if a member has lost
  - call: if (!entry)
    test: test/operations/hibernation.test.ts
    title: a ledger is lower

src/operations/patch/interrupted.ts:
  - call: requireCommandEnded(
    test: test/operations/patch.test.ts
    title: only when the command has ended

src/operations/patch/patch.ts:
  - call: unheldVolumes(
    instead: '[]'
    test: test/operations/patch.test.ts
    title: protects its volumes until it is back
  - call: requirePruneFilter(
    test: test/operations/patch.test.ts
    title: the command prunes
  - call: if (problems.size
    test: test/operations/patch.test.ts
    title: refused if a server is unreachable
  - call: jobObstacles(
    instead: '[]'
    test: test/operations/patch.test.ts
    title: a server cannot run the job
  - call: restartObstacles(
    instead: '[]'
    test: test/operations/patch.test.ts
    title: a peer would not recover
  - call: checkStart(
    test: test/operations/patch.test.ts
    title: a ledger is damaged

src/operations/patch/turn.ts:
  - call: holdVolumes(
    test: test/operations/patch.test.ts
    title: holds the volumes
  - call: waitUntilSpared(
    test: test/operations/patch.test.ts
    title: immediately before it stops
  - call: if (failure
    test: test/operations/patch.test.ts
    title: stops at a failed command
  - call: startGuards(
    instead: '[]'
    test: test/operations/patch.test.ts
    title: would undo a revocation
  - call: waitUntilRecovered(
    test: test/operations/patch.test.ts
    title: does not catch up
  - call: discovered?.(
    test: test/operations/patch.test.ts
    title: not discovered again

src/operations/patch/job.ts:
  - call: if (state.isShuttingDown
    test: src/operations/patch/job.test.ts
    title: the reboot that a command causes is awaited

src/operations/power/power.ts:
  - call: operationsOf(context.plan).requireDurableVolumes(
    test: test/operations/unsafe.test.ts
    title: a volume is deleted after the checks
  - call: checkStart(
    test: test/operations/fabric-start.test.ts
    title: do not start, even with
  - call: guard.before(
    test: test/operations/bad-day.test.ts
    title: holds the peers that it starts
  - call: prepareStart(
    test: test/operations/fisco-start.test.ts
    title: no node starts .* a ledger cannot be read
  - call: waitUntilUp(
    test: test/operations/unsafe.test.ts
    title: a member does not become ready
  - call: waitUntilServing(
    test: test/operations/unsafe.test.ts
    title: service start fails if a service outside
  - call: checkStarted(
    test: test/operations/unsafe.test.ts
    title: service start stops a node again
  - call: guard.after(
    test: test/operations/unsafe.test.ts
    title: service start stops a node again

src/operations/power/restart.ts:
  - call: planRestart(
    instead: '{ order: [], warnings: [], refused: [] }'
    test: test/operations/unfit-members.test.ts
    title: service restart refuses a node
  - call: restartObstacles(
    instead: '[]'
    test: test/operations/bad-day.test.ts
    title: revocation of a peer is pending
  - call: discoveryWatcher(
    instead: undefined
    test: test/operations/restart.test.ts
    title: a peer that is not discovered
  - call: startGuards(
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: restart stops if a start would undo

src/operations/power/rolling-restart.ts:
  - call: mayRestart(
    instead: '{ ok: true, warnings: [] }'
    test: src/operations/power/rolling-restart.test.ts
    title: the restart plan lists
  - call: unableToRestart(
    instead: '[]'
    test: test/operations/unfit-members.test.ts
    title: service restart refuses a node
  - call: outagesOfStopping(
    instead: '[]'
    test: test/operations/restart.test.ts
    title: restart a.a.io is refused until
  - call: operationsOf(context.plan).requireDurableVolumes(
    test: test/operations/unsafe.test.ts
    title: restart is refused if a volume
  - call: checkStart(
    test: test/operations/fabric-start.test.ts
    title: are not restarted
  - call: waitUntilMayStop(
    test: test/operations/restart.test.ts
    title: service restart .* stops no further peer
  - call: guard.before(
    test: test/operations/unsafe.test.ts
    title: restart stops if a start would undo
  - call: checkStarted(
    test: test/operations/unsafe.test.ts
    title: service restart stops a node again
  - call: discovered?.(
    test: test/operations/restart.test.ts
    title: a peer that is not discovered
  - call: waitUntilServing(
    test: test/operations/unsafe.test.ts
    title: service restart fails if a service outside
  - call: prepareStart(
    test: test/operations/unsafe.test.ts
    title: restarts no sealer
  - call: waitUntilRecovered(
    test: test/operations/unsafe.test.ts
    title: its last member does not recover

src/operations/power/start.ts:
  - call: startGuards(
    instead: '[]'
    test: test/operations/bad-day.test.ts
    title: holds the peers that it starts

src/operations/power/stop.ts:
  - call: operationsOf(plan).requireDurableVolumes(
    test: test/operations/unsafe.test.ts
    title: stop is refused if a volume
  - call: evaluateStopImpact(
    instead: '[]'
    test: test/operations/unfit-members.test.ts
    title: service stop does not count on an orderer

src/operations/backup/create.ts:
  - call: readDeployedState(
    instead: '{ state: await observed.state, network: "3f9a" }'
    test: test/operations/backup.test.ts
    title: the state is stale
  - call: if (hasPendingOperations(
    test: test/operations/backup.test.ts
    title: an update is running
  - call: secretsProviderOf(state)
    nth: 1
    instead: undefined
    test: test/operations/backup.test.ts
    title: only a stack in Pulumi Cloud
  - call: missingSnapshots(
    instead: '[]'
    test: test/operations/backup.test.ts
    title: a snapshot is deleted
  - call: if (statusIn(later)
    test: test/operations/backup.test.ts
    title: the stack is updated
  - call: requireLease(
    test: test/operations/unsafe.test.ts
    title: backup create stops if the lease

src/operations/backup/plan.ts:
  - call: faultsOf(
    instead: new Map()
    test: test/operations/bad-day.test.ts
    title: with .?peer1.* stops only what
  - call: restartObstacles(
    instead: '[]'
    test: test/operations/bad-day.test.ts
    title: revocation of a peer is pending
  - call: planRestart(
    instead: '{ warnings: [], refused: [] }'
    test: test/operations/ledgers.test.ts
    title: 'saves the last running peer: false'
  - call: unableToRestart(
    instead: '[]'
    test: test/operations/unfit-members.test.ts
    title: leaves the ordering service on Kafka running

src/operations/backup/ledgers.ts:
  - call: waitForHeights(
    nth: 1
    instead: initial
    test: test/operations/backup.test.ts
    title: raft.* lacks a block of .?trade
  - call: waitForHeights(
    nth: 2
    test: test/operations/backup.test.ts
    title: raft.* lacks a block of .?trade

src/operations/backup/save-volumes.ts:
  - call: checkOwnData(
    instead: '{}'
    test: test/operations/backup.test.ts
    title: damaged private data store
  - call: catchUp(
    test: test/operations/backup.test.ts
    title: raft.* lacks a block of .?trade
  - call: soundCopy(
    instead: first
    test: test/operations/bad-day.test.ts
    title: another orderer is saved
  - call: if (running.length
    test: test/operations/backup.test.ts
    title: the node starts while

src/operations/backup/sound-copy.ts:
  - call: missingBlocks(
    instead: '[]'
    test: test/operations/bad-day.test.ts
    title: another orderer is saved
  - call: damageIn(
    instead: '[]'
    test: test/operations/backup.test.ts
    title: with an old block damaged

src/operations/backup/catalog.ts:
  - call: missingSnapshots(store, latest)
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: backup prune stops

src/operations/backup/rehearse.ts:
  - call: lackingSpace(
    instead: '[]'
    test: test/operations/rehearse.test.ts
    title: a disk without a reserve
  - call: if (report.problems.length
    test: test/operations/rehearse.test.ts
    title: a failed rehearsal names

src/operations/backup/restic.ts:
  - call: requireRestic(
    test: test/operations/backup.test.ts
    title: restic is Debian
  - call: if (found !== "")
    test: test/operations/restore.test.ts
    title: data appears in a volume

src/operations/backup/restore.ts:
  - call: networkRefusals(restore, undefined)
    nth: 1
    instead: '[]'
    test: test/operations/restore.test.ts
    title: new servers > changes nothing if a server has data
  - call: refuseStaleComparison(
    test: test/operations/restore.test.ts
    title: in place > changes nothing if the state is stale
  - call: lostRevocations(
    instead: '[]'
    test: test/operations/restore.test.ts
    title: only a ledger has a revocation
  - call: checkInPlace(
    instead: '{ refusals: [], hasRoom: true }'
    test: test/operations/restore.test.ts
    title: cannot reach the repository
  - call: networkRefusals(restore, undefined)
    nth: 2
    instead: '[]'
    test: test/operations/restore.test.ts
    title: in place > changes nothing if a former server has data
  - call: networkRefusals(restore, restore.earlier)
    instead: '[]'
    test: test/operations/bad-day.test.ts
    title: continues on an exchanged server
  - call: if (earlier?.facts.isRollback)
    test: src/operations/backup/restore.test.ts
    title: during a rollback

src/operations/backup/restore-network.ts:
  - call: newerBackupRefusals(
    instead: '[]'
    test: test/operations/bad-day.test.ts
    title: an ambiguous latest
  - call: backupRefusals(
    nth: 1
    instead: '[]'
    test: test/operations/restore.test.ts
    title: new servers > changes nothing if a repository is damaged
  - call: backupRefusals(
    nth: 2
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: neither resumed from a damaged backup
  - call: hooks.partners.restoreRefusals?.(
    instead: '[]'
    test: test/operations/restore.test.ts
    title: new servers > changes nothing if other owners
  - call: requireMachinesToRecover(
    test: test/operations/unsafe.test.ts
    title: discard-data is refused if the machine
  - call: hooks.backup.undoneByRestore?.(
    instead: '[]'
    test: test/operations/restore.test.ts
    title: new servers > changes nothing if it would undo
  - call: startRefusals(
    instead: '[]'
    test: test/operations/restore-settings.test.ts
    title: have run a newer version
  - call: pendingChanges(
    instead: '[]'
    test: test/operations/restore.test.ts
    title: new servers > changes nothing if the stack file
  - call: sourceRefusals(
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: discard-data is refused if a chaincode
  - call: restoreRefusals(
    instead: '[]'
    test: test/operations/restore.test.ts
    title: new servers > changes nothing if a server has data
  - call: gapRefusals(
    instead: '[]'
    test: test/operations/bad-day.test.ts
    title: a peer that a backup lacks starts empty
  - call: partnerHeightRefusals(
    instead: '[]'
    test: test/operations/restore.test.ts
    title: a partner is one block ahead

src/operations/backup/restore-checks.ts:
  - call: genesisConflicts(
    instead: '[]'
    test: test/operations/restore-settings.test.ts
    title: has a backup from kafka
  - call: restored.refusals(
    instead: '[]'
    test: test/operations/restore-settings.test.ts
    title: have run a newer version
  - call: refuseStaleComparison(
    test: test/operations/restore.test.ts
    title: a lost state may have had later
  - call: hooks.backup.revocations?.findUnrecorded(
    test: test/operations/restore.test.ts
    title: only a ledger has a revocation
  - call: operationsOf(plan).preflight(
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: the preflight fails
  - call: job.probe(
    test: test/operations/restore.test.ts
    title: cannot reach the repository
  - call: lackingSpace(needs
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: does not fit on a disk
  - call: checkRepositories(
    instead: '[]'
    test: test/operations/restore.test.ts
    title: only reading all data shows damage

src/operations/backup/restore-phases.ts:
  - call: requireAcceptedLoss(
    test: test/operations/restore.test.ts
    title: if private data is lost, until
  - call: requireBlocks(
    test: test/operations/bad-day.test.ts
    title: restored ledgers have other hashes

src/operations/backup/restore-rollback.ts:
  - call: if (!kept)
    test: test/operations/unsafe.test.ts
    title: nor rolled back
  - call: startRefusals(
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: the previous data could not start
  - call: pendingChanges(
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: abandon is refused if the stack file
  - call: sourceRefusals(
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: abandon is refused if a chaincode
  - call: if (!existsSync(
    test: test/operations/unsafe.test.ts
    title: the previous state is on another machine

src/operations/backup/restore-service.ts:
  - call: requireBlocks(
    test: test/operations/unsafe.test.ts
    title: the restored ledger has other blocks
  - call: requireMachinesToRecover(
    test: test/operations/unsafe.test.ts
    title: peer0 is refused if the machine
  - call: readCurrentState(
    test: test/operations/restore.test.ts
    title: one service > changes nothing if the state is stale
  - call: if (earlier &&
    test: test/operations/restore.test.ts
    title: excludes other restores
  - call: hooks.partners.restoreRefusals?.(
    instead: '[]'
    test: test/operations/restore.test.ts
    title: one service > changes nothing if other owners
  - call: newerBackupRefusals(
    instead: '[]'
    test: test/operations/ledgers.test.ts
    title: latest is refused if a partial
  - call: backupRefusals(
    instead: '[]'
    test: test/operations/restore.test.ts
    title: one service > changes nothing if a repository is damaged
  - call: stackToRepair(
    instead: stackRef
    test: test/operations/restore.test.ts
    title: the status rules out the update
  - call: dataRefusals(
    instead: '[]'
    test: test/operations/restore.test.ts
    title: its volume has data
  - call: pendingChanges(
    instead: '[]'
    test: test/operations/restore.test.ts
    title: one service > changes nothing if the stack file
  - call: if (extra.length
    test: test/operations/ledgers.test.ts
    title: not seeded if .?its backup has
  - call: compareBlocks(
    instead: '{ differing: [], unreadable: [] }'
    test: test/operations/restore.test.ts
    title: the network has another history
  - call: volumesInUse(
    instead: '[]'
    test: test/operations/restore.test.ts
    title: its volume has data
  - call: if (networkOf(current)
    test: test/operations/restore.test.ts
    title: one service > changes nothing if the stack has no state
  - call: restoredWith(
    instead: '[service]'
    test: test/operations/restore.test.ts
    title: never gives a Raft orderer an older log
  - call: if (!seed)
    test: test/operations/unsafe.test.ts
    title: no node of a chain is seeded
  - call: if (!snapshot)
    test: test/operations/ledgers.test.ts
    title: not seeded if .?private data

src/operations/backup/restore-state.ts:
  - call: if (networkOf(current)
    test: test/operations/restore.test.ts
    title: never replaces an existing state
  - call: refuseStaleComparison(
    test: test/operations/unsafe.test.ts
    title: state stops if the state is stale

src/operations/backup/restore-volumes.ts:
  - call: requireFormat(
    test: test/operations/unsafe.test.ts
    title: a later release has created the backup
  - call: if (network !== own)
    test: test/operations/restore.test.ts
    title: new servers > changes nothing if the state has another
  - call: missingSnapshots(
    instead: '[]'
    test: test/operations/restore.test.ts
    title: new servers > changes nothing if a snapshot is missing
  - call: checkRepositories(
    instead: '[]'
    test: test/operations/restore.test.ts
    title: new servers > changes nothing if a repository is damaged
  - call: missingBlocks(
    instead: '[]'
    test: test/operations/restore.test.ts
    title: new servers > changes nothing if a snapshot lacks
  - call: lackingSpace(
    instead: '[]'
    test: test/operations/restore.test.ts
    title: a disk is too small
  - call: if (savedFor(job).bytes
    test: test/operations/restore.test.ts
    title: downloaded data disappears

src/operations/recovery/assess-member.ts:
  - call: refuseDataLoss(
    test: test/operations/unsafe.test.ts
    title: a majority has lost its data
  - call: if (bootstrapMarkersIn(
    test: test/operations/unsafe.test.ts
    title: the quorum never ran

src/operations/recovery/delete-volumes.ts:
  - call: readCurrentState(
    instead: stackRef.state ?? {}
    test: test/operations/unsafe.test.ts
    title: volumes delete is refused if the state is stale
  - call: lastCopyRefusals(
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: the volume has the last copy
  - call: reasonsToKeepVolumes(
    instead: '[]'
    test: src/cli/runner.test.ts
    title: the nodes do not respond

src/operations/recovery/observe-rebuild.ts:
  - call: operationsOf(plan).requireDurableVolumes(
    test: test/operations/unsafe.test.ts
    title: node is refused if a volume
  - call: stackToRepair(
    instead: stackRef
    test: test/operations/advice.test.ts
    title: a new SSH address
  - call: readDeployedState(
    instead: '{ state: await observed.state, network: "3f9a" }'
    test: test/operations/unsafe.test.ts
    title: node is refused if the state is stale
  - call: pendingChanges(
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: node is refused if the stack file
  - call: if (uncopiedLedgers(
    test: test/operations/ledgers.test.ts
    title: backup create is refused after a failed move
  - call: unplannedLedgers(
    instead: '[]'
    test: test/operations/ledgers.test.ts
    title: votes in a channel
  - call: lastCopyRefusals(
    instead: '[]'
    test: test/operations/ledgers.test.ts
    title: needs no acceptance for private data

src/operations/recovery/purge.ts:
  - call: readCurrentState(
    instead: observed.state
    test: test/operations/unsafe.test.ts
    title: purge is refused if the state is stale
  - call: refuseForeignResources(
    test: src/cli/runner.test.ts
    title: refuses to destroy the program
  - call: if (decision.kind
    test: src/cli/runner.test.ts
    title: removes only the component's containers
  - call: refuseDependents(
    test: src/cli/runner.test.ts
    title: depends on the network
  - call: refusePartners(
    test: src/cli/runner.test.ts
    title: a stack that has partners
  - call: partnerCheck.run(
    test: src/cli/runner.test.ts
    title: a stack that has partners

src/operations/recovery/rebuild-member.ts:
  - call: waitForQuorum(
    test: test/operations/unsafe.test.ts
    title: the rebuilt member does not become ready

src/operations/recovery/recover-node.ts:
  - call: members.flatMap(memberRefusals)
    instead: '[]'
    test: test/operations/ledgers.test.ts
    title: votes in a channel
  - call: failedAdditions(
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: a new member has failed
  - call: waitUntilRebuilt(
    test: test/operations/unsafe.test.ts
    title: the rebuilt member does not become ready

src/operations/recovery/recover-server.ts:
  - call: readCurrentState(
    instead: observed.state
    test: test/operations/unsafe.test.ts
    title: server is refused if the state is stale
  - call: refuseStaleComparison(
    test: test/operations/unsafe.test.ts
    title: unreachable-servers is refused if the state is stale
  - call: recoverServerRefusals(
    nth: 1
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: the server responds
  - call: probe(known)
    instead: '{ kind: "nothing" }'
    test: test/operations/unsafe.test.ts
    title: the server responds

src/operations/recovery/recover-update.ts:
  - call: readCurrentState(
    instead: observed.state
    test: test/operations/unsafe.test.ts
    title: update is refused if the state is stale
  - call: observeUpdate(
    test: test/operations/advice.test.ts
    title: whose state changes is running

src/operations/recovery/update.ts:
  - call: undeployedSources(
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: node is refused if a chaincode
  - call: genesisConflicts(
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: a genesis setting has changed
  - call: openStack(observed).refusals(
    instead: '[]'
    test: test/operations/restore.test.ts
    title: the status rules out the update
  - call: movedServers(
    instead: '[]'
    test: test/operations/advice.test.ts
    title: a new SSH address
  - call: requireMachinesToRecover(
    test: test/operations/unsafe.test.ts
    title: node is refused if the machine
  - call: unreachableRefusals(
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: another member's server is unreachable
  - call: imageRefusals(
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: its image cannot be delivered

src/operations/fabric/delete-channel.ts:
  - call: lastCopyRefusal(
    instead: '[]'
    test: src/operations/refusals.test.ts
    title: 'channel delete > is refused: .?last copy'
  - call: startGuards(
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: delete stops if a start would undo
  - call: if (problems.length
    test: test/operations/unsafe.test.ts
    title: a node keeps the ledger
  - call: if (hasSystemChannel(
    test: test/operations/ledgers.test.ts
    title: on Kafka
  - call: if (earlier &&
    test: test/operations/unsafe.test.ts
    title: another deletion is unfinished
  - call: readCurrentState(
    instead: observed.state
    test: test/operations/unsafe.test.ts
    title: channel delete is refused if the state is stale
  - call: if (channels.some(
    test: test/operations/ledgers.test.ts
    title: trade is in use
  - call: pendingSettings(
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: channel delete is refused if the stack file
  - call: planRestart(
    instead: '{ warnings: [], refused: [] }'
    test: test/operations/unsafe.test.ts
    title: delete is refused if a node would not start
  - call: if (!channelPattern
    test: test/operations/ledgers.test.ts
    title: is not a channel name

src/operations/fabric/unjoin.ts:
  - call: if (!hasFabric(plan)
    test: test/operations/ledgers.test.ts
    title: an unjoin is refused if .?peer1
  - call: if (stored?.problem)
    test: test/operations/unsafe.test.ts
    title: the peer's ledgers cannot be read
  - call: withoutCopy(
    instead: '[]'
    test: test/operations/ledgers.test.ts
    title: but not the private data
  - call: planRestart(
    instead: '{ warnings: [], refused: [] }'
    test: test/operations/unsafe.test.ts
    title: unjoin is refused if a node would not start
  - call: lastCopyRefusal(
    instead: '[]'
    test: test/operations/ledgers.test.ts
    title: but not the private data
  - call: startGuards(
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: unjoin stops if a start would undo

src/operations/fabric/recovery/assess.ts:
  - call: blocksAtRisk(
    instead: '[]'
    test: src/operations/fabric/recovery/recovery.test.ts
    title: a peer ahead
  - call: if (!hasRaftLog(
    test: src/operations/fabric/recovery/recovery.test.ts
    title: a channel on BFT
  - call: if (!Object.entries(endpoints)
    test: src/operations/fabric/recovery/recovery.test.ts
    title: could still vote

src/operations/fabric/recovery/run.ts:
  - call: partnerHeightRefusals(
    instead: '[]'
    test: src/operations/refusals.test.ts
    title: 'recover quorum > is refused: .?forks'
  - call: stackToRepair(
    instead: stackRef
    test: test/operations/unsafe.test.ts
    title: quorum is refused if a chaincode
  - call: readDeployedState(
    instead: '{ state: await observed.state }'
    test: test/operations/unsafe.test.ts
    title: quorum is refused if the state is stale
  - call: if (works &&
    test: test/operations/unsafe.test.ts
    title: the quorum works
  - call: if (!works &&
    test: test/operations/unsafe.test.ts
    title: a peer is ahead
  - call: sharedOrdering(
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: partners may be ahead
  - call: pendingChanges(
    instead: '[]'
    test: test/operations/unsafe.test.ts
    title: quorum is refused if the stack file
  - call: waitUntilQuorumHealthy(
    test: test/operations/unsafe.test.ts
    title: do not form a quorum
  - call: if (refused.length
    test: test/operations/unsafe.test.ts
    title: a peer gets ahead
  - call: if (!quorum ||
    test: test/operations/unsafe.test.ts
    title: recover quorum is refused on Kafka
  - call: requireOneOf("--from"
    test: test/operations/unsafe.test.ts
    title: the survivor is no orderer

src/operations/fabric/migration/migrate.ts:
  - call: readDeployedState(
    instead: '{ state: await observed.state, network: "3f9a" }'
    test: test/operations/unsafe.test.ts
    title: migrate is refused if the state is stale
  - call: findMigrationObstacles(
    instead: '[]'
    test: test/operations/unsafe-migration.test.ts
    title: a node is stopped
  - call: unappliedNames(
    instead: '[]'
    test: test/operations/unsafe-migration.test.ts
    title: under other names
  - call: restoreObstacles(
    instead: '[]'
    test: test/operations/unsafe-migration.test.ts
    title: a channel accepts transactions

src/operations/fabric/migration/run.ts:
  - call: if (ended.length
    test: test/operations/unsafe-migration.test.ts
    title: had to be killed
  - call: pollUntil(
    test: test/operations/unsafe-migration.test.ts
    title: a peer lacks blocks
  - call: if (down.length
    test: test/operations/unsafe-migration.test.ts
    title: a node is stopped
  - call: if (expires.getTime()
    test: test/operations/unsafe-migration.test.ts
    title: about to expire
  - call: insufficientSpace(
    instead: undefined
    test: test/operations/unsafe-migration.test.ts
    title: no room for the backups
  - call: channelObstacles(
    instead: '[]'
    test: test/operations/unsafe-migration.test.ts
    title: cannot sign

src/operations/fabric/migration/channels.ts:
  - call: pollUntil(
    test: test/operations/unsafe-migration.test.ts
    title: do not enter maintenance mode

src/operations/fabric/migration/consenters.ts:
  - call: if (commonName(
    test: src/operations/fabric/migration/consenters.test.ts
    title: a certificate with another name

src/operations/inspect/labelled.ts:
  - call: refuseErrors(
    nth: 1
    test: test/operations/unsafe.test.ts
    title: a server cannot say whether

src/operations/servers/previous-data.ts:
  - call: requireLease(
    test: test/operations/unsafe.test.ts
    title: deletes no data after the lease

src/operations/kubernetes/operations.ts:
  - call: checkNamespaceOwner(
    nth: 1
    test: src/operations/kubernetes/operations.test.ts
    title: a namespace of another stack
  - call: refuseTerminatingClaims(
    test: src/operations/kubernetes/operations.test.ts
    title: its claim is being deleted
  - call: waitUntil(
    test: src/operations/kubernetes/helper-pods.test.ts
    title: fails with its log

src/operations/kubernetes/backup.ts:
  - call: if (pass === "restore" &&
    test: src/operations/kubernetes/operations.test.ts
    title: while a StatefulSet could use it

src/operations/fabric/start-guard.ts:
  - call: this.#requirePublished(
    test: test/operations/unsafe.test.ts
    title: starts nothing while .?the orderers run
  - call: holdPeers(
    test: test/operations/bad-day.test.ts
    title: holds the peers that it starts
  - call: this.#publish(
    nth: 1
    test: test/operations/unsafe.test.ts
    title: starts nothing while .?the orderers run
  - call: requirePeersStopped(
    test: test/operations/unsafe.test.ts
    title: starts nothing while .?peers run
  - call: this.#requireKeys(
    nth: 1
    test: test/operations/unsafe.test.ts
    title: starts nothing while .?no node runs
  - call: this.#publish(
    nth: 2
    test: test/operations/unsafe.test.ts
    title: stops the orderers again
  - call: if (report.failures.length
    test: test/operations/unsafe.test.ts
    title: stops the orderers again

src/operations/fabric/publish-revocations.ts:
  - call: refuseStaleComparison(
    test: test/operations/publish.test.ts
    title: a stale state
  - call: mistakenEntries(
    instead: '[]'
    test: test/operations/publish.test.ts
    title: the key of another identity

src/operations/fabric/fabric-cas.ts:
  - call: if (hasPendingOperations(
    test: test/operations/fabric-ca.test.ts
    title: during an update

src/actions/fabric/ca/revocations.ts:
  - call: if (!crl?.isFrom(
    test: test/operations/fabric-ca.test.ts
    title: signs its CRL with another key

src/actions/fabric/ca/server.ts:
  - call: repeatRevocations(
    test: test/operations/fabric-ca.test.ts
    title: a CA that has returned to older data

components/fabric/fabric-ca.ts:
  - call: dataGuard(
    instead: '{}'
    test: test/resources/fabric-ca.test.ts
    title: its volume is checked

src/actions/fabric/revocations.ts:
  - call: nodesInUse(
    instead: '[]'
    test: test/operations/publish.test.ts
    title: a key that is in use
  - call: signingRevocations(
    instead: '[]'
    test: test/operations/publish.test.ts
    title: a key that is in use

src/actions/gates/may-stop.ts:
  - call: waitForQuorum(
    test: test/operations/unsafe.test.ts
    title: another one fails after the confirmation
  - call: waitUntilDispensable(
    instead: '[]'
    test: test/operations/restart.test.ts
    title: service restart .* stops no further peer

src/program/previous-state.ts:
  - call: requireFormat(
    test: test/resources/unsafe.test.ts
    title: a later release has written

src/program/update.ts:
  - call: noUnfinishedDestroy(
    test: test/resources/unsafe.test.ts
    title: a destroy is unfinished
  - call: noUnfinishedOperation(
    test: test/resources/unsafe.test.ts
    title: a restore is unfinished
  - call: programMatchesOperation(
    test: test/resources/unsafe.test.ts
    title: a recovery would deploy
  - call: openSshIsRecent(
    test: test/resources/unsafe.test.ts
    title: cannot pin host keys
  - call: stateIsCurrent(
    test: test/resources/unsafe.test.ts
    title: the state is stale
  - call: changesAreAllowed(
    instead: stack
    test: test/resources/unsafe.test.ts
    title: downgrade the orderers
  - call: publishRevocations(
    test: test/resources/unsafe.test.ts
    title: is published before the signers
  - call: nameWorkingKeys(
    instead: undefined
    test: test/resources/unsafe.test.ts
    title: is named if the update stops
  - call: signersRespond(
    test: test/resources/unsafe.test.ts
    title: a signer is unavailable
  - call: machinesAreKept(
    test: test/resources/unsafe.test.ts
    title: a removed server has a machine
  - call: noUntrackedContainers(
    test: test/resources/unsafe.test.ts
    title: finishes untracked-containers
  - call: network.beforePreflight?.(
    test: test/resources/state-database.test.ts
    title: ledger is read before
  - call: refusePrematureCertificates(
    test: test/resources/unsafe-nodes.test.ts
    title: a certificate is not valid yet
  - call: network.afterGenesisCheck?.(
    instead: undefined
    test: test/resources/genesis-settings-rejected.test.ts
    title: rejected before any server
  - call: outputsOfMachinesOnly(
    instead: '{}'
    test: test/resources/unsafe-machines.test.ts
    title: it would end after the machines
  - call: checksOfDestroy(
    test: test/resources/unsafe.test.ts
    title: does not replace destroy-check

src/program/stack.ts:
  - call: updateRefusals(
    instead: '[]'
    test: test/resources/configuration.test.ts
    title: an update refuses a plain secret

src/program/checks.ts:
  - call: throwOnErrors(plan.stack, findings)
    nth: 1
    test: test/resources/unsafe.test.ts
    title: downgrade the orderers
  - call: droppedMachines(
    instead: '[]'
    test: test/resources/unsafe.test.ts
    title: would delete a machine
  - call: genesisRefusals(
    instead: '[]'
    test: test/resources/unsafe-machines.test.ts
    title: a genesis setting has changed

src/actions/revision.ts:
  - call: refuseForgotten(
    test: test/operations/publish.test.ts
    title: refused until the command that it names

src/program/revision.ts:
  - call: 'runCheck({ action: "check-revision"'
    test: test/resources/unsafe.test.ts
    title: finishes check-revision
  - call: 'runCheck({ action: "check-clock"'
    test: test/resources/unsafe.test.ts
    title: finishes check-clock
  - call: checkOperator(
    nth: 1
    test: test/resources/stale-state.test.ts
    title: a stale state blocks
  - call: checkLease(
    nth: 1
    test: test/resources/unsafe.test.ts
    title: another operator holds the lease
  - call: checkLease(
    nth: 2
    test: test/resources/unsafe.test.ts
    title: checks the lease again

src/program/teardown.ts:
  - call: refuseReplacement(destroyCheckName
    instead: '{}'
    test: test/resources/unsafe.test.ts
    title: does not replace destroy-check
  - call: dataCheck(
    test: test/resources/unsafe.test.ts
    title: refused destroy with records-check
  - call: partnerCheck(
    test: test/resources/unsafe-nodes.test.ts
    title: does not replace partner-check
  - call: refuseReplacement(partnerCheckName
    instead: '{}'
    test: test/resources/unsafe-nodes.test.ts
    title: does not replace partner-check

components/docker/target.ts:
  - call: refuseReplacement(
    instead: '{}'
    test: test/resources/unsafe.test.ts
    title: does not replace fabric-teardown
  - call: checkEngine(
    test: test/resources/unsafe.test.ts
    title: finishes engine-preflight
  - call: dataCheck(
    test: test/resources/unsafe.test.ts
    title: refused destroy with data-check
  - call: stopMemberHooks(
    instead: '{}'
    test: test/resources/unsafe-nodes.test.ts
    title: finishes stop-member
  - call: guard.memberHooks
    instead: '{}'
    test: test/resources/unsafe-nodes.test.ts
    title: lost containers > finishes gate:Ready orderers
  - call: this.#beforeBridge(
    instead: '[this.end]'
    test: test/resources/chaincode-rollout.test.ts
    title: before test-chaincode-on-p2

components/docker/sidecar.ts:
  - call: checkCreation(
    test: test/resources/unsafe-nodes.test.ts
    title: lost containers > finishes gate:Ready peers
  - call: 'runCheck({ action: "stop-member"'
    test: test/resources/unsafe-nodes.test.ts
    title: finishes stop-member

components/docker/container.ts:
  - call: withStateCheck(
    instead: opts.hooks ?? {}
    test: test/resources/stale-state.test.ts
    title: runs before test-orderer0

src/program/machines/guard.ts:
  - call: checkLease(
    test: test/resources/unsafe-machines.test.ts
    title: are never replaced
  - call: this.#requireMayRestart(
    test: test/resources/unsafe-machines.test.ts
    title: are never replaced
  - call: this.#waitUntilRecovered(
    test: test/resources/unsafe-machines.test.ts
    title: are never replaced
  - call: requireCurrentState(
    test: test/resources/unsafe-machines.test.ts
    title: are never replaced
  - call: if (moved.length
    test: test/resources/unsafe-machines.test.ts
    title: need its new address
  - call: this.#requireCapacity(
    test: test/resources/unsafe-machines.test.ts
    title: are never replaced

src/program/machines/machines.ts:
  - call: declarationMistakes(
    instead: '[]'
    test: test/resources/unsafe-machines.test.ts
    title: nothing guards a machine
  - call: identityMistakes(
    instead: '[]'
    test: test/resources/unsafe-machines.test.ts
    title: data is on another machine
  - call: checkOffline(
    instead: this.#stack.loaded
    test: test/resources/unsafe-machines.test.ts
    title: has another server's address

components/quorum.ts:
  - call: checks.beforeCreation(
    instead: '[]'
    test: test/resources/unsafe.test.ts
    title: finishes gate:Ready
  - call: checks.requireData(
    test: test/resources/unsafe.test.ts
    title: finishes empty-start-check
  - call: runCheck(startCheck)
    test: test/resources/unsafe.test.ts
    title: finishes start-check
  - call: guard.gateHooks
    instead: '{}'
    test: test/resources/unsafe-nodes.test.ts
    title: finishes move-volumes

components/server/server.ts:
  - call: withStateCheck(
    instead: '{}'
    test: test/resources/stale-state.test.ts
    title: runs before o1-prepare

components/pki/certificate-authority.ts:
  - call: this.#rejectLate(args, {
    instead: '{ certificatePem, notAfter: certificate.validityEndTime }'
    test: test/resources/unsafe-nodes.test.ts
    title: from an expired CA
  - call: withStateCheck(
    instead: '{}'
    test: test/resources/stale-state.test.ts
    title: runs before .*-tls-cert

components/genesis-state.ts:
  - call: if (hasErrors(
    test: test/resources/genesis-settings-rejected.test.ts
    title: rejected before any server

components/kubernetes/target.ts:
  - call: refuseReplacement(
    instead: '{}'
    test: test/resources/unsafe-nodes.test.ts
    title: does not replace the namespace's claim
  - call: dataCheck(
    test: test/resources/unsafe-nodes.test.ts
    title: keeps the keys from a refused destroy
  - call: guard.memberHooks
    instead: '{}'
    test: test/resources/unsafe-nodes.test.ts
    title: creates no StatefulSet
  - call: guard.replacementHooks.beforeUpdate
    instead: '[]'
    test: test/resources/unsafe-nodes.test.ts
    title: finishes gate:Ready .* a peer's pod
  - call: channels.beforeStop(
    test: test/resources/unsafe-nodes.test.ts
    title: finishes read-discovery .* a peer's pod

components/fisco/nodes.ts:
  - call: simulationHooks(
    instead: '[]'
    test: test/resources/unsafe-nodes.test.ts
    title: finishes fisco-simulate
  - call: preparation(
    instead: undefined
    test: test/resources/unsafe-nodes.test.ts
    title: finishes fisco-prepare
  - call: simulate(simulated)
    test: test/resources/unsafe-nodes.test.ts
    title: does not reset the membership

components/fabric/channel.ts:
  - call: lateJoins.before(
    test: test/resources/unsafe-nodes.test.ts
    title: finishes late-join

components/fabric/fabric-network.ts:
  - call: this.#revocations.afterOrderers(
    instead: orderers.healthGate
    test: test/resources/unsafe-nodes.test.ts
    title: finishes exposure-check
  - call: this.#databases.beforeUpdate(
    test: test/resources/state-database.test.ts
    title: ledger is read before

components/wefe/services.ts:
  - call: dataGuard(
    instead: '{}'
    test: test/resources/lost-volumes.test.ts
    title: the markers are checked

src/program/quorum/rolling-update.ts:
  - call: checks.requireHealthy(
    test: test/resources/unsafe.test.ts
    title: finishes health-check
  - call: channels?.beforeChange(
    test: test/resources/state-database.test.ts
    title: ledger is read before
  - call: checks.beforeCreation(
    instead: '[]'
    test: test/resources/unsafe.test.ts
    title: starts an orderer that has lost its container
  - call: checks.requireMayRekey(
    test: test/resources/unsafe.test.ts
    title: finishes rekey-check
  - call: checks.requireMayStop(
    nth: 1
    test: test/resources/unsafe.test.ts
    title: finishes quorum-check orderer2
  - call: requireCurrentState(
    test: test/resources/stale-state.test.ts
    title: a stale state blocks
  - call: guard.checkCreation(
    test: test/resources/unsafe.test.ts
    title: finishes gate:Ready
  - call: checks.requireMayStop(
    nth: 2
    test: test/resources/unsafe.test.ts
    title: finishes quorum-check orderer0
  - call: channels.beforeStop(
    test: test/resources/unsafe.test.ts
    title: finishes quorum-check peer0
  - call: channels.afterStart(
    test: test/resources/unsafe.test.ts
    title: finishes await-discovery
  - call: newKey.requireConsent(
    test: test/resources/unsafe-nodes.test.ts
    title: the other owners have not signed
  - call: runCheck(beforeStop(
    test: test/resources/unsafe-nodes.test.ts
    title: finishes fisco:ConsensusMembership

src/program/service/data-guard.ts:
  - call: 'runCheck({ action: "data-loss-check"'
    test: test/resources/lost-volumes.test.ts
    title: the markers are checked
  - call: 'runCheck({ action: "mark-lost-volumes"'
    test: test/resources/lost-volumes.test.ts
    title: its loss is marked

src/program/action.ts:
  - call: withStateCheck(
    instead: opts.hooks
    test: test/resources/stale-state.test.ts
    title: runs before revision is created

src/program/fabric/consenter-keys.ts:
  - call: runCheck(submit)
    test: test/resources/hooks.test.ts
    title: new key is recorded as deployed first
  - call: runAction(propose)
    instead: '{ isSigned: true }'
    test: test/resources/unsafe-nodes.test.ts
    title: the other owners have not signed

src/program/fabric/late-joins.ts:
  - call: requireCurrentState(
    test: test/resources/unsafe-nodes.test.ts
    title: finishes check-revision before it reaches late-join
  - call: runCheck(
    test: test/resources/unsafe-nodes.test.ts
    title: finishes late-join

src/program/fabric/data-directories.ts:
  - call: 'runCheck({ action: "create-directories"'
    test: test/resources/unsafe-nodes.test.ts
    title: finishes create-directories
  - call: channels?.beforeStop(
    test: test/resources/unsafe-nodes.test.ts
    title: another disk > finishes read-discovery
  - call: 'runCheck({ action: "move-volumes"'
    test: test/resources/unsafe-nodes.test.ts
    title: finishes move-volumes

src/program/fabric/channel-preview.ts:
  - call: args.checkVersions(
    test: test/resources/unsafe-nodes.test.ts
    title: raises a channel's capabilities

src/program/fabric/revocations.ts:
  - call: requireCurrentState(
    nth: 1
    test: test/resources/unsafe-nodes.test.ts
    title: before it reaches publish-missing-crls
  - call: 'runCheck({ action: "exposure-check"'
    test: test/resources/unsafe-nodes.test.ts
    title: finishes exposure-check

src/program/quorum/deletion-guard.ts:
  - call: if (phase === "waiting")
    test: test/resources/unsafe.test.ts
    title: deletes no member before its turn

src/program/quorum/channel-rollout.ts:
  - call: this.#args.checkLedgers(name
    test: src/program/quorum/channel-rollout.test.ts
    title: fails the update if its ledgers
  - call: 'runCheck({ action: "availability-check"'
    nth: 1
    test: test/resources/unsafe-nodes.test.ts
    title: finishes availability-check
  - call: 'runCheck({ action: "availability-check"'
    nth: 2
    test: test/resources/unsafe-nodes.test.ts
    title: finishes availability-check .* a peer's pod

src/cli/commands/sdk.ts:
  - call: if (keyIn(present)
    test: src/cli/commands/sdk.test.ts
    title: another key .* shop
  - call: if (!hasOwnKey
    test: src/cli/commands/sdk.test.ts
    title: another key .* empty

src/operations/maintain/renewal.ts:
  - call: requireCommandEnded(
    test: test/operations/maintain.test.ts
    title: is refused if the command of a killed patch is running
  - call: unreachableServers(
    instead: '[]'
    test: test/operations/maintain.test.ts
    title: is refused if a server is off
  - call: undoneChanges(
    instead: '[]'
    test: test/operations/maintain.test.ts
    title: is refused if the last update has failed
  - call: certificates?.unenforcedRevocations?.(
    instead: '[]'
    test: test/operations/maintain.test.ts
    title: is refused if a revocation is not applied
