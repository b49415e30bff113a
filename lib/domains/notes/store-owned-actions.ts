import { namesAfter, type OwnedAction, spellingsOf } from '#domains/notes/text/rules-owner-names'
import type { Tx } from '#lib/db/client'
import type { Prisma } from '#lib/db/generated/client'
import { readTakenBackEntries } from './store.ts'

/** Chooses some of a board's participants. */
export type Owners = Prisma.ParticipantWhereInput

/** Those whom the board doesn't name: everyone under the Chatham House Rule, and otherwise those with a hidden name. */
export const unnamedOwnersOf = (chathamHouse: boolean): Owners => (chathamHouse ? {} : { hidden: true })

export const erasedOwners: Owners = { personId: null, name: '' }

/**
 * The actions that a board gives to these owners, or gave them in a draft, also hidden and removed ones.
 * @param typed - notes to read the owners' names from, since the board no longer has those of erased people
 */
export async function readOwnedActions(tx: Tx, eventId: string, owners: Owners, typed = ''): Promise<OwnedAction[]> {
  const select = { id: true, name: true, person: { select: { name: true } } } as const
  const chosen = await tx.participant.findMany({ where: { ...owners, boardId: eventId }, select })
  const ids = chosen.map(({ id }) => id)
  const actions = ids.length > 0 ? await tx.line.findMany({ where: { boardId: eventId, kind: 'action' } }) : []
  if (actions.length === 0) return []

  const namesOf = (people: typeof chosen) =>
    people.flatMap(({ name, person }) => [name, person?.name ?? ''].filter(Boolean).flatMap(spellingsOf))
  const others = namesOf(await tx.participant.findMany({ where: { boardId: eventId, id: { notIn: ids } }, select }))
  const drafts = await tx.textVersion.findMany({ where: { notesId: eventId, fromBoard: true } })
  const written = [typed, ...drafts.map(({ markdown }) => markdown)].join('\n')
  const rewritten = await readTakenBackEntries(tx, eventId)

  return actions.map(({ id, text, ownerId }) => {
    const texts = [text, ...rewritten.filter(({ lineId }) => lineId === id).map((entry) => entry.text)]
    const drafted = texts.flatMap((one) => namesAfter(one, written))
    const owner = chosen.find((one) => one.id === ownerId)
    if (!owner) return { texts, names: namesOf(chosen).filter((name) => drafted.includes(name)) }

    // Two people can take on the same action.
    return { texts, names: [...new Set([...namesOf([owner]), ...drafted.filter((name) => !others.includes(name))])] }
  })
}
