import { expect, it } from 'vitest'
import { setNameHiddenOnAllBoards } from '#domains/board/commands-hide-name'
import { deleteOwnAccount, deletePersonAsOrganizer } from '#domains/privacy/commands'
import { db } from '#lib/db/client'
import { newId } from '#lib/ids'
import { aBoard, accepted, run } from '#tests/integration/support/board'
import { boardsAtOnce } from '#tests/integration/support/statements'
import { aMember, valued } from '#tests/support/community/factories'

/** A member with topics on six boards, and an organizer. */
async function aRegular() {
  const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Ana')]
  for (let number = 0; number < 6; number++) {
    const board = await aBoard()
    const claim = { sessionId: ana.sessionId, guest: null }
    accepted(await run(claim, board, { type: 'propose', title: `Topic ${newId()}`, details: '' }))
  }
  return { olga, ana }
}

const hidden = () => db().participant.count({ where: { hidden: true } })
const theirs = (personId: string) => db().participant.count({ where: { personId } })

it('hides and shows a name board by board: no transaction locks two boards', async () => {
  const { olga, ana } = await aRegular()
  for (const [wish, count] of [
    [true, 6],
    [false, 0],
  ] as const) {
    expect(
      await boardsAtOnce(async () => valued(await setNameHiddenOnAllBoards(olga, { personId: ana.id, hidden: wish }))),
    ).toBe(1)
    expect(await hidden()).toBe(count)
  }
})

it('ends with the last decision if a name is hidden and shown at the same time', async () => {
  const { olga, ana } = await aRegular()
  await Promise.all(
    [true, false, true, false].map((wish) => setNameHiddenOnAllBoards(olga, { personId: ana.id, hidden: wish })),
  )
  const { nameHidden } = await db().person.findUniqueOrThrow({ where: { id: ana.id } })
  expect(await hidden()).toBe(nameHidden ? 6 : 0)
})

it('deletes a person board by board, whether they or an organizer asked', async () => {
  const { olga, ana } = await aRegular()
  const wish = { email: ana.email, words: false }
  expect(await boardsAtOnce(async () => valued(await deleteOwnAccount(ana, wish)))).toBe(1)
  expect(await theirs(ana.id)).toBe(0)
  await db().event.deleteMany()
  await db().person.delete({ where: { id: olga.id } })
  const again = await aRegular()
  const asked = { ...wish, personId: again.ana.id }
  expect(await boardsAtOnce(async () => valued(await deletePersonAsOrganizer(again.olga, asked)))).toBe(1)
  expect(await db().topic.count()).toBe(6)
  expect(await db().participant.count({ where: { name: 'Ana' } })).toBe(0)
})

it('changes nothing if the deletion is refused', async () => {
  const { olga, ana } = await aRegular()
  await deletePersonAsOrganizer(olga, { personId: ana.id, email: 'other@example.org', words: true })
  await db().session.deleteMany({ where: { personId: ana.id } })
  await deleteOwnAccount(ana, { email: ana.email, words: true })
  expect(await theirs(ana.id)).toBe(6)
})
