import { setTimeout as wait } from 'node:timers/promises'
import { paths } from '#lib/paths'
import type { Bench } from '#tests/bench/bench'
import { addMeetingsAhead, withDatabase } from '#tests/bench/community'
import { openReaders } from '#tests/bench/readers'
import { openRoom, type Room, sendCommand } from '#tests/bench/room'
import type { Site } from '#tests/bench/site'
import { Chance } from '#tests/faults/chance'

export const VOTERS = 30
export const TOPICS = 25
export const VOTE_EVERY_MS = 200
const VOTES_EACH = 3

/** An online event that is underway, with its board in the voting phase and everyone connected. */
export type ScreenRoom = {
  site: Site
  slug: string
  /** The cookie of one more guest, whose screen is measured. */
  viewer: string
  /** The next person votes, or takes back their oldest vote if they have none left. Takes at least `VOTE_EVERY_MS`. */
  nextVote(): Promise<void>
  startTopic(): Promise<void>
  close(): Promise<void>
}

export async function openScreenRoom(bench: Bench, site: Site, votesHidden: boolean): Promise<ScreenRoom> {
  const { id, slug } = await addRunningMeeting(site)
  const settings = { votesHidden, selfVotes: true, votesEach: VOTES_EACH }
  const room = await openRoom(site, id, { people: VOTERS + 1, topics: TOPICS, settings, topicAt })

  const voters = room.guests.slice(0, VOTERS).map(({ cookie }) => cookie)
  const cookies = [room.moderator, ...voters]
  const readers = await openReaders(bench, { port: site.port, path: paths.api.boardStream(id), cookies })

  return {
    site,
    slug,
    viewer: room.guests[VOTERS]?.cookie ?? '',
    nextVote: votingInTurn(room, voters),
    startTopic: async () => {
      await sendCommand(room, room.moderator, { type: 'set-phase', phase: 'discussing' })
      await sendCommand(room, room.moderator, { type: 'start-topic', topicId: room.topics[0] })
    },
    close: readers.close,
  }
}

function topicAt(index: number): object {
  return {
    title: `Topic ${index + 1}: how far apart may our two clocks drift?`,
    details: 'We order events by their timestamps, and last week a reply arrived before its question. What helps?',
  }
}

function addRunningMeeting(site: Site): Promise<{ id: string; slug: string }> {
  return withDatabase(site.databaseUrl, async (client) => {
    const [id = ''] = await addMeetingsAhead(client, 1)
    const { rows } = await client.query<{ slug: string }>(
      `UPDATE "Event" SET "startsAt" = now(), "endsAt" = now() + interval '1 hour', "joinUrl" = 'https://meet.example.org/call'
         WHERE "id" = $1 RETURNING "slug"`,
      [id],
    )
    return { id, slug: rows[0]?.slug ?? '' }
  })
}

/** The votes are random, but the same in every room. */
function votingInTurn(room: Room, cookies: readonly string[]): () => Promise<void> {
  const chance = new Chance(1)
  const votesByVoter = cookies.map((): string[] => [])
  let turn = 0

  function nextCommand(votes: string[]): object {
    if (votes.length === VOTES_EACH) return { type: 'unvote', topicId: votes.shift() }

    const others = room.topics.filter((id) => !votes.includes(id))
    const topicId = others[Math.floor(chance.next() * others.length)] ?? ''
    votes.push(topicId)
    return { type: 'vote', topicId }
  }

  return async () => {
    const voter = turn % cookies.length
    turn += 1

    const command = nextCommand(votesByVoter[voter] ?? [])
    await Promise.all([sendCommand(room, cookies[voter] ?? '', command), wait(VOTE_EVERY_MS)])
  }
}
