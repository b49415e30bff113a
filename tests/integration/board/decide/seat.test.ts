import type { ServerResponse } from 'node:http'
import { describe, expect, it } from 'vitest'
import { POST as postParticipant } from '#app/api/boards/[boardId]/participants/route'
import { GET as seatRoute } from '#app/seat/[token]/route'
import { runBoardCommand } from '#domains/board/commands'
import { setNameHiddenOnAllBoards } from '#domains/board/commands-hide-name'
import { readClaim } from '#domains/board/context/guest-cookie'
import { Hub } from '#domains/board/live/hub'
import type { Settings } from '#domains/board/model/state'
import { getBoard, getSeatOnBoard } from '#domains/board/queries'
import { admissionCode } from '#domains/board/write/admission-code'
import { renamePersonOnBoards } from '#domains/board/write/rename-person'
import { meetingLinkTokenScope } from '#domains/events/meeting-links/api'
import { getMeetingLinkPageData } from '#domains/events/meeting-links/meeting-links'
import { blockPerson } from '#domains/organize/commands-block-person'
import { deletePersonAsOrganizer } from '#domains/privacy/commands'
import { getOwnData } from '#domains/privacy/queries'
import { visitor } from '#lib/auth/actor'
import { makeSeatCookie } from '#lib/auth/seat-cookie'
import { sessionCookie } from '#lib/auth/session'
import { makeToken } from '#lib/auth/token'
import { db } from '#lib/db/client'
import { identifyBrowser } from '#lib/http/browser-identity'
import { withRequestContext } from '#lib/http/request-context'
import { newId } from '#lib/ids'
import { aCommand, accepted, aTopic, codeOf, run, watch } from '#tests/integration/support/board'
import { statementsOf } from '#tests/integration/support/statements'
import { aMember, anEvent, day, fromNow, hour } from '#tests/support/community/factories'

/** A browser on one board, which keeps its cookies. */
function aBrowser(boardId: string) {
  const jar = new Map<string, string>()
  const keep = (line: string) => jar.set(...(line.split(/[=;]/, 2) as [string, string]))
  const cookie = () => [...jar].map((pair) => pair.join('=')).join('; ')
  const claim = () => readClaim(cookie(), boardId)
  keep(identifyBrowser(null).cookie ?? '')

  /** Returns the code of the refusal, or `accepted`. */
  async function join(fields: object, { losesAnswer = false } = {}): Promise<string> {
    const headers = { 'content-type': 'application/json', cookie: cookie() }
    const body = JSON.stringify({ id: newId(), name: 'Ana', ...fields })
    const request = new Request(`http://127.0.0.1:3000/api/boards/${boardId}`, { method: 'POST', headers, body })
    const context = { response: {} as ServerResponse, address: '127.0.0.1', loopback: true, nonce: '' }
    const params = Promise.resolve({ boardId })

    const response = await withRequestContext(context, () => postParticipant(request, { params }))
    if (!losesAnswer) response.headers.getSetCookie().forEach(keep)
    return response.ok ? 'accepted' : (await response.json()).code
  }

  const send = async (input: Parameters<typeof run>[2]) => codeOf(await run(await claim(), boardId, input))
  return { keep, claim, join, send, see: async () => accepted(await getBoard(await claim(), boardId)) }
}

/** A running meeting with one topic. Ana has a seat, and is signed in on her phone. */
async function aMeeting(settings: Partial<Settings> = {}, laterByMs = 0) {
  const { id, endsAt } = await anEvent({ startsAt: fromNow(laterByMs - 60_000), endsAt: fromNow(laterByMs + hour) })
  const [mo, ana] = [await aMember('Mo', 'organizer'), await aMember('Ana')]
  const seat = { id: newId(), eventId: id, personId: ana.id, status: 'going', queuedAt: new Date() } as const
  const rsvp = await db().rsvp.create({ data: seat })

  const [host, phone, laptop] = [aBrowser(id), aBrowser(id), aBrowser(id)]
  host.keep(await sessionCookie(mo.sessionId))
  phone.keep(await sessionCookie(ana.sessionId))
  const topicId = await aTopic(await host.claim(), id)
  expect(await host.send({ type: 'change-settings', settings: { notesHidden: true, ...settings } })).toBe('accepted')

  const joinToken = makeToken(rsvp.id, fromNow(day), { ...meetingLinkTokenScope(rsvp), givesSeat: true })
  const namedSeat = makeSeatCookie({ id, endsAt }, { rsvpId: rsvp.id, generation: 0, opensCall: true, browser: null })
  const names = async () => (await host.see()).people.map(({ name }) => name).toSorted()
  const vote = { type: 'vote', topicId } as const
  return { id, mo, ana, rsvp, host, phone, laptop, vote, joinToken, namedSeat, names }
}

describe('one seat', () => {
  it('is one participant with one ballot, in every browser', async () => {
    const { id, phone, laptop, vote, joinToken, names } = await aMeeting()
    const tablet = aBrowser(id)
    await Promise.all([laptop.join({ joinToken }), tablet.join({ joinToken })])

    const answer = accepted(await runBoardCommand(await laptop.claim(), id, aCommand(vote)))
    expect(answer).toMatchObject({ guest: true, participantId: (await phone.see()).me?.id })
    expect([await phone.send(vote), await tablet.send(vote)]).toEqual(['already-voted', 'already-voted'])
    expect(await names()).toEqual(['Ana', 'Mo'])
  })

  it.each([true, false])(
    'is neither listed nor counted for typing early (Chatham House Rule: %s)',
    async (chathamHouse) => {
      const { id, ana, laptop, joinToken, names } = await aMeeting({ chathamHouse }, day)
      for (const browser of [laptop, aBrowser(id)])
        expect(await browser.join({ joinToken, keepName: true, watching: true })).toBe('accepted')

      expect(await laptop.send({ type: 'propose', title: 'Cups', details: '', anonymous: true })).toBe('accepted')
      expect(await names()).toEqual(['Mo'])
      expect(await db().participant.findMany({ where: { personId: ana.id } })).toMatchObject([{ attended: false }])

      await laptop.send({ type: 'propose', title: 'Mugs', details: '' })
      expect(await names()).toEqual(chathamHouse ? ['Mo'] : ['Ana', 'Mo'])
    },
  )

  it.each([true, false])(
    'is counted while connected, but not in `here` (Chatham House Rule: %s)',
    async (chathamHouse) => {
      const { id, host, laptop, joinToken } = await aMeeting({ chathamHouse }, day)
      await laptop.join({ joinToken, keepName: true, watching: true })
      await laptop.send({ type: 'propose', title: 'Cups', details: '', anonymous: true })
      await host.send({ type: 'set-phase', phase: 'voting' })
      await db().participant.updateMany({ where: { boardId: id }, data: { seenAt: new Date() } })

      const { people, here, present, inRoom, me } = await host.see()
      expect(people).toMatchObject([{ name: 'Mo' }])
      expect({ here, present, inRoom }).toEqual({ here: [me?.id], present: 2, inRoom: chathamHouse ? 1 : 2 })
    },
  )

  it('is listed for moderators once they see its name on a topic', async () => {
    const { laptop, joinToken, names } = await aMeeting({ authorsHidden: true }, day)
    await laptop.join({ joinToken, keepName: true, watching: true })
    await laptop.send({ type: 'propose', title: 'Mugs', details: '' })

    expect(await names()).toEqual(['Ana', 'Mo'])
    expect((await laptop.see()).people).toMatchObject([{ name: 'Mo' }])
  })

  it('leads to the board’s notes with its cookie', async () => {
    const { joinToken: token } = await aMeeting()
    const request = new Request(`http://127.0.0.1:3000/seat/${token}?all=1`)
    const response = { setHeader: () => undefined } as unknown as ServerResponse
    const context = { response, address: '127.0.0.1', loopback: true, nonce: '' }
    const params = Promise.resolve({ token })
    const { headers } = await withRequestContext(context, () => seatRoute(request, { params }))

    expect(headers.get('location')).toMatch(/\/board\?all=1#all-topics$/)
    expect(headers.getSetCookie()).toHaveLength(1)
  })

  it('votes with as many SQL statements as a member', async () => {
    const { phone, laptop, vote, joinToken } = await aMeeting({ stacking: true })
    await laptop.join({ joinToken })
    await phone.send(vote)

    const statementsIn = (browser: typeof phone) =>
      statementsOf(async () => expect(await browser.send(vote)).toBe('accepted'))
    expect(await statementsIn(laptop)).toBe(await statementsIn(phone))
  })

  it('is a visitor in a browser that has only opened its link, until a press', async () => {
    const { id, phone, laptop, vote, namedSeat } = await aMeeting()
    await phone.send(vote)
    laptop.keep(namedSeat)

    expect(await laptop.see()).toMatchObject({ kind: 'public', me: null })
    expect(await laptop.send(vote)).toBe('not-joined')
    expect(await getSeatOnBoard(await laptop.claim(), id)).toEqual({ name: 'Ana', state: 'named' })

    await laptop.join({})
    expect(await laptop.see()).toMatchObject({ notesWithheld: false, me: { votes: [vote.topicId] } })
  })

  it('can have another name on this board, and never renames the account', async () => {
    const { id, ana, laptop, joinToken, names } = await aMeeting()
    await laptop.join({ joinToken, name: 'Ana L.' })
    expect(await names()).toEqual(['Ana L.', 'Mo'])

    await laptop.send({ type: 'change-name', name: 'Ana (she/her)' })
    await aBrowser(id).join({ joinToken })
    await renamePersonOnBoards(ana.id)
    expect(await names()).toEqual(['Ana (she/her)', 'Mo'])
    expect(await db().person.findUnique({ where: { id: ana.id } })).toMatchObject({ name: 'Ana' })
  })

  it('keeps its name if the client asks for that, whatever name it sends', async () => {
    const { laptop, joinToken, names } = await aMeeting()
    expect(await laptop.join({ joinToken, name: 'An old name', keepName: true })).toBe('accepted')
    expect(await names()).toEqual(['Ana', 'Mo'])
  })

  it('lets its owner correct a name that was changed by the link', async () => {
    const { phone, laptop, joinToken, names } = await aMeeting()
    await laptop.join({ joinToken, name: 'A colleague' })
    expect(await phone.send({ type: 'change-name', name: 'Ana' })).toBe('accepted')
    expect(await names()).toEqual(['Ana', 'Mo'])
  })

  it('does not reveal an author by answering the repeat of another browser’s command', async () => {
    const { id, phone, laptop, joinToken } = await aMeeting()
    await laptop.join({ joinToken })
    const secret = aCommand({ type: 'propose', title: 'My burnout', anonymous: true })
    accepted(await runBoardCommand(await phone.claim(), id, secret))
    expect(codeOf(await runBoardCommand(await laptop.claim(), id, secret))).toBe('id-reused')
  })

  it('joins with the name that the page of its link sends', async () => {
    const { laptop, joinToken } = await aMeeting()
    const page = await getMeetingLinkPageData(visitor, joinToken)
    expect(await laptop.join({ joinToken, name: page?.boardName })).toBe('accepted')
  })

  it('is reached by download, hiding, blocking and deletion', async () => {
    const { mo, ana, host, laptop, vote, joinToken } = await aMeeting()
    await laptop.join({ joinToken, name: 'Zora Quill' })
    await laptop.send({ type: 'propose', title: 'My burnout' })

    const download = JSON.stringify(accepted(await getOwnData(ana)))
    expect(download).toContain('My burnout')
    expect(download).not.toContain((await laptop.claim()).seat?.browser)

    accepted(await setNameHiddenOnAllBoards(mo, { personId: ana.id, hidden: true }))
    expect((await laptop.see()).people.map(({ name }) => name)).toEqual(['Mo', 'Someone'])

    accepted(await blockPerson(mo, ana.id))
    expect(await laptop.send(vote)).toBe('not-joined')

    accepted(await deletePersonAsOrganizer(mo, { personId: ana.id, email: ana.email, words: true }))
    expect(JSON.stringify(await host.see())).not.toMatch(/Zora Quill|My burnout/)
  })

  it.each([{ status: 'cancelled' }, { generation: 1 }] as const)('ends with %o, on open streams too', async (data) => {
    const { id, rsvp, laptop, vote, joinToken } = await aMeeting()
    await laptop.join({ joinToken })
    const central = new Hub()
    const stream = await watch(await laptop.claim(), id, { central })

    await db().rsvp.update({ where: { id: rsvp.id }, data })
    await stream.until(({ event }) => event === 'bye')
    central.close()
    expect(await laptop.send(vote)).toBe('not-joined')
    expect(await laptop.see()).toMatchObject({ kind: 'public', me: null })
  })

  it('adds no topics while it awaits approval', async () => {
    const { rsvp, laptop, joinToken } = await aMeeting()
    await db().rsvp.update({ where: { id: rsvp.id }, data: { status: 'waitlisted', awaitsApproval: true } })
    await laptop.join({ joinToken })
    expect(await laptop.send({ type: 'propose', title: 'Buy now' })).toBe('not-approved')
  })
})

describe('a new browser', () => {
  it.each([
    ['members', 'guests-not-allowed'],
    ['rsvps', 'rsvps-only'],
    ['code', 'code-needed'],
  ] as const)('is checked as a guest on a board for %s, even if its participant exists', async (admission, refusal) => {
    const { phone, laptop, joinToken } = await aMeeting({ admission })
    expect([await phone.join({}), await laptop.join({ joinToken })]).toEqual(['accepted', refusal])
    expect((await laptop.see()).me).toBeNull()
  })

  it('gets in with the code, but not past the lock, unless it was in before', async () => {
    const { id, host, laptop, joinToken } = await aMeeting({ admission: 'code' })
    const code = admissionCode(id, 0)
    expect(await laptop.join({ joinToken, code })).toBe('accepted')

    await host.send({ type: 'lock-board' })
    expect(await aBrowser(id).join({ joinToken, code })).toBe('board-locked')
    expect(await laptop.join({ joinToken })).toBe('accepted')
  })

  it('must sign in for a moderator, and an earlier browser gets none of their rights', async () => {
    const { id, ana, laptop, joinToken, names } = await aMeeting()
    await laptop.join({ joinToken })
    await db().person.update({ where: { id: ana.id }, data: { role: 'organizer' } })

    expect(await aBrowser(id).join({ joinToken })).toBe('sign-in-needed')
    expect(await laptop.send({ type: 'lock-board' })).toBe('not-moderator')
    expect(await names()).toEqual(['Ana', 'Mo'])
  })

  it('must sign in once the link to the call has expired', async () => {
    const { id, laptop, joinToken } = await aMeeting()
    await db().event.update({ where: { id }, data: { startsAt: fromNow(-3 * hour), endsAt: fromNow(-2 * hour) } })
    expect(await laptop.join({ joinToken })).toBe('sign-in-needed')
  })

  it('must sign in under the Chatham House Rule, unless it is the first, whether or not a topic came before', async () => {
    const { id, phone, laptop, joinToken, names } = await aMeeting({ chathamHouse: true })
    await phone.send({ type: 'propose', title: 'My burnout' })

    const press = { id: newId(), joinToken }
    await laptop.join(press, { losesAnswer: true })
    expect(await laptop.join(press)).toBe('accepted')
    expect((await laptop.see()).me).toMatchObject({ topics: [], topicsLeft: 10 })

    expect(await aBrowser(id).join({ joinToken })).toBe('sign-in-needed')
    expect(await aBrowser(id).join(press)).toBe('id-reused')
    expect(await names()).toEqual(['Ana', 'Mo'])
  })

  it.each([true, false])('joins the closing round only if its guest took part: %s', async (tookPart) => {
    const { id, host, phone, laptop, vote, joinToken, namedSeat } = await aMeeting()
    if (tookPart) await phone.send(vote)
    await host.send({ type: 'set-phase', phase: 'closed' })

    laptop.keep(namedSeat)
    expect(await getSeatOnBoard(await laptop.claim(), id)).toEqual(tookPart ? { name: 'Ana', state: 'named' } : null)
    expect(await laptop.join({ joinToken })).toBe(tookPart ? 'accepted' : 'board-closed')
  })

  it('stays the member who is signed in', async () => {
    const { host, joinToken, names } = await aMeeting()
    await host.join({ joinToken })
    expect(await names()).toEqual(['Mo'])
    expect(await host.claim()).not.toHaveProperty('seat')
  })

  it('stays its guest until that guest asks to be merged, and keeps what it wrote', async () => {
    const { id, laptop, vote, joinToken, names } = await aMeeting()
    await laptop.join({ name: 'A.' })
    await laptop.send(vote)
    const secret = aCommand({ type: 'propose', title: 'My burnout', anonymous: true })
    accepted(await runBoardCommand(await laptop.claim(), id, secret))

    await laptop.join({ joinToken })
    expect(await names()).toEqual(['A.', 'Mo'])

    await laptop.join({ joinToken, merge: true })
    expect(await names()).toEqual(['Ana', 'Mo'])
    expect((await laptop.see()).me).toMatchObject({ name: 'Ana', votes: [vote.topicId], topics: [secret.id] })
  })
})
