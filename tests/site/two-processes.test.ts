import { expect, test } from 'vitest'
import { newId } from '#lib/ids'
import { startSecondProcess } from '#tests/site/support/second-process'
import { newProgram, siteUrl } from '#tests/site/support/shared-site'
import { aMeeting } from '#tests/support/database/dump'
import { readFrames } from '#tests/support/network/sse'
import { signInByApi } from '#tests/support/sites/site'

type View = { version: number; topics: { id: string; votes?: number }[]; me: { votesLeft: number } | null }

/** Joins as a guest at one process. The other one must accept the cookie too. */
async function joinAs(url: string, boardId: string, name: string): Promise<string> {
  const answer = await fetch(`${url}/api/boards/${boardId}/participants`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ id: newId(), name }),
  })
  expect(answer.status).toBe(200)
  return answer.headers
    .getSetCookie()
    .map((cookie) => cookie.split(';')[0])
    .join('; ')
}

async function send(
  url: string,
  boardId: string,
  cookie: string,
  command: object,
): Promise<{ status: number; body: { code?: string } }> {
  const answer = await fetch(`${url}/api/boards/${boardId}/commands`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', cookie },
    body: JSON.stringify({ id: newId(), ...command }),
  })
  return { status: answer.status, body: (await answer.json()) as { code?: string } }
}

async function viewOf(url: string, boardId: string, cookie: string): Promise<View> {
  return (await (await fetch(`${url}/api/boards/${boardId}`, { headers: { cookie } })).json()) as View
}

/** Follows a stream up to this version. Returns the versions received. */
async function follow(url: string, boardId: string, until: () => number | null): Promise<number[]> {
  const stop = new AbortController()
  const seen: number[] = []
  for await (const frame of readFrames(`${url}/api/boards/${boardId}/stream`, {}, stop.signal)) {
    const data = frame.data as { version?: number; to?: number; view?: { version: number } }
    const version = data.to ?? data.view?.version ?? data.version
    if (version !== undefined && (frame.event === 'snapshot' || frame.event === 'patch')) seen.push(version)
    const goal = until()
    if (goal !== null && (seen.at(-1) ?? -1) >= goal) stop.abort()
  }
  return seen
}

test('serves one board from two processes with common limits and versions', async () => {
  const one = siteUrl
  const board = await aMeeting('Two processes')
  const second = await startSecondProcess()
  try {
    const moderator = await newProgram()
    await signInByApi(moderator, 'organizer')
    const command = (body: object) =>
      moderator.post(`/api/boards/${board.id}/commands`, { data: { id: newId(), ...body } })
    let goal: number | null = null
    const streams = [one, second.url].map((url) => follow(url, board.id, () => goal))

    const guest = await joinAs(one, board.id, 'Guest of both')
    const topics = Array.from({ length: 6 }, () => newId())
    for (const [at, id] of topics.entries())
      expect(
        (await send(at % 2 ? one : second.url, board.id, guest, { id, type: 'propose', title: `Topic ${at}` })).status,
      ).toBe(200)
    expect((await command({ type: 'set-phase', phase: 'voting' })).status()).toBe(200)

    const votes = await Promise.all(
      topics.map((topicId, at) => send(at % 2 ? one : second.url, board.id, guest, { type: 'vote', topicId })),
    )
    expect(votes.filter((vote) => vote.status === 200)).toHaveLength(3)
    expect(votes.filter((vote) => vote.body.code === 'no-votes-left')).toHaveLength(3)

    const views = await Promise.all([viewOf(one, board.id, guest), viewOf(second.url, board.id, guest)])
    expect(views[0]).toMatchObject({ version: views[1]?.version, topics: views[1]?.topics, me: { votesLeft: 0 } })
    goal = views[0]?.version ?? null
    // A last change wakes both streams, in case they have already reached the version.
    await command({ type: 'set-phase', phase: 'discussing' })
    for (const seen of await Promise.all(streams)) expect(seen).toEqual(seen.toSorted((a, b) => a - b))
    await moderator.dispose()
  } finally {
    await second.stop()
  }
})
