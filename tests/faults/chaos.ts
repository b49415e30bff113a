import type { Board, Id } from '#domains/board/model/state'
import type { Lifecycle } from '#lib/cli/command/lifecycle'
import { everythingWentWrong } from '#tests/faults/checks/answers'
import { Client } from '#tests/faults/client'
import { noDamage, runGremlins } from '#tests/faults/gremlins'
import { type Sent, sayingOf } from '#tests/faults/history'
import { aQuickBoard, Host } from '#tests/faults/host'
import { aBoard, anEarlierBoard, aPerson, boardNow, type Earlier, type Role } from '#tests/faults/people'
import { faultsOf, stepsOf } from '#tests/faults/plan'
import { comeToRest } from '#tests/faults/rest'
import type { Site } from '#tests/faults/site'
import { countEndedTogether, leaveTimersDue } from '#tests/faults/timers-together'
import { checkBoard, checkCarried, checkClients } from './check-results.ts'

/** For each role, the number of clients on three boards. The last is split into tables. A run under a minute has half of them. */
const CROWD: readonly [Role, number, number, number][] = [
  ['moderator', 2, 1, 1],
  ['member', 12, 4, 3],
  ['guest', 10, 3, 6],
  ['turncoat', 4, 2, 2],
  ['stranger', 1, 1, 1],
]

/** From this length, a run must include every kind of fault and of play at tables. On a busy machine it lasts longer for that, up to two minutes. */
const WHOLE_SECONDS = 20
const PATIENCE_MS = 120_000
const EARLIER_TOPICS = 40

/** Runs the clients with all kinds of faults for `seconds`, then the checks. */
export async function runChaos(
  stops: Lifecycle,
  site: Site,
  seed: number,
  seconds: number,
): Promise<{ breaches: string[]; summary: string }> {
  const split = await aQuickBoard()
  const boards = [await aBoard(), await aBoard(), split]
  const starts = await Promise.all(boards.map(boardNow))
  const earlier = await anEarlierBoard(EARLIER_TOPICS)
  const clients = await stops.open(
    () => gather(site, boards, earlier, seconds < 60 ? 2 : 1),
    async (all) => {
      for (const client of all) client.close()
    },
  )

  const host = new Host(clients.filter(({ boardId }) => boardId === split))
  const timeboxIds = await leaveTimersDue(host.moderator)
  await Promise.all(clients.map((client) => client.comeIn()))
  const endedTogether = await countEndedTogether(timeboxIds)

  const end = Date.now() + seconds * 1_000
  const damage = noDamage()
  const covered = () => ({ ...damage, ...host.played(), 'timers that ended together': endedTogether })
  const isWhole = () => seconds < WHOLE_SECONDS || everythingWentWrong(covered()).length === 0
  const isOver = () => Date.now() > end && (isWhole() || Date.now() > end + PATIENCE_MS)
  const faults = faultsOf(seed, seconds)
  const harm = [faults.heavy, faults.light].map((some) => runGremlins(site, clients, some, isOver, damage))
  const turnsAt = Date.now() + seconds * 500
  const acts = clients.map(async (client, at) =>
    client.act(
      await stepsOf(seed, at, seconds, client.person.role === 'moderator', client.boardId === split),
      isOver,
      turnsAt,
    ),
  )
  await Promise.all([...acts, ...harm, host.run(isOver)])

  const rested = await comeToRest(site, clients, boards)
  const checked = await Promise.all(boards.map((boardId, at) => checkBoard(boardId, starts[at] as Board, clients)))
  const { breaches: twice, carried } = await checkCarried(earlier)
  const unhurt = seconds < WHOLE_SECONDS ? [] : everythingWentWrong({ ...covered(), 'bringing topics along': carried })
  const breaches = [...rested, ...checked.flat(), ...twice, ...checkClients(clients, Math.min(20, seconds)), ...unhurt]
  const sent = clients.flatMap((client) => client.sent)
  const connections = clients.reduce((sum, { follower }) => sum + follower.connections, 0)
  const went = Object.entries(covered()).map(([what, times]) => `${what} ${times}`)
  const late = sent.flatMap(({ attempts }) => attempts).filter(({ again }) => again).length
  const counts = `${answersIn(sent)}; ${late} sent again, ${carried} topics brought along`
  const summary = `${sent.length} commands (${counts}), ${connections} connections; ${went.join(', ')}`
  return { breaches, summary }
}

/** Makes one in `every` of the crowd. */
async function gather(
  { proxies: [one, other] }: Site,
  boards: readonly Id[],
  earlier: Earlier,
  every: number,
): Promise<Client[]> {
  const ports = [one.port, other.port] as const
  const clients: Client[] = []
  for (const [role, ...counts] of CROWD)
    for (const [at, boardId] of boards.entries())
      for (let number = 1; number <= Math.ceil((counts[at] ?? 0) / every); number++) {
        const name = `${role} ${at + 1}.${number}`
        clients.push(new Client(name, boardId, await aPerson(role, name, boardId), earlier, ports))
      }
  return clients
}

/** The number of responses of each kind, most frequent first. */
function answersIn(sent: readonly Sent[]): string {
  const words = sent.flatMap(({ attempts }) =>
    attempts.map((one) => (one.answered ? (one.code ?? sayingOf(one)) : 'no answer')),
  )
  const counts = [...Map.groupBy(words, (word) => word)].map(([word, all]) => [word, all.length] as const)
  const first = counts.toSorted((a, b) => b[1] - a[1]).slice(0, 8)
  return first.map(([word, count]) => `${word} ${count}`).join(', ')
}
