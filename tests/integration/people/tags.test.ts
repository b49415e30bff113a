import { expect, it } from 'vitest'
import { getPeople } from '#domains/organize/queries-people'
import { setPersonTags } from '#domains/people/manage/commands-person-tags'
import { peopleQuery, tagsBody } from '#domains/people/manage/schema'
import { getPersonDetails } from '#domains/people/queries'
import { getOwnData } from '#domains/privacy/queries'
import { visitor } from '#lib/auth/actor'
import { aMember, codeOf, valued } from '#tests/support/community/factories'

const typed = (personId: string, tags: string) => tagsBody.parse({ personId, tags })

it('gives people tags, which only organizers and they themselves see', async () => {
  const [olga, ana] = [await aMember('Olga', 'organizer'), await aMember('Ana')]
  const tags = async () => valued(await getPersonDetails(olga, ana.id)).tags
  valued(await setPersonTags(olga, typed(ana.id, ' Speaker, host,, SPEAKER ,')))
  expect(await tags()).toEqual(['speaker', 'host'])
  expect(valued(await getOwnData(ana)).profile).toMatchObject({ tags: ['speaker', 'host'] })
  for (const actor of [visitor, ana])
    expect(codeOf(await setPersonTags(actor, typed(ana.id, '')))).toBe('organizers-only')
  expect(codeOf(await setPersonTags(olga, typed(crypto.randomUUID(), 'host')))).toBe('no-such-person')
  expect(codeOf(await setPersonTags(olga, typed(ana.id, 'sponsor')))).toBe('edited-meanwhile')
  valued(await setPersonTags(olga, { ...typed(ana.id, ''), seen: 'speaker,host' }))
  expect(await tags()).toEqual([])
})

it('refuses too many or too long tags', () => {
  const refusal = (tags: string) => tagsBody.safeParse({ personId: crypto.randomUUID(), tags }).error?.issues[0]
  const numbers = Array.from({ length: 11 }, (_, at) => `tag ${at}`)
  expect(refusal(numbers.slice(1).join())).toBeUndefined()
  expect(refusal(numbers.join())).toMatchObject({ path: ['tags'], message: 'You can add up to 10 tags.' })
  expect(refusal('x'.repeat(41))).toMatchObject({ path: ['tags'], message: 'A tag can have up to 40 characters.' })
})

it('finds people by tag, also together with their name', async () => {
  const [olga, ana, bo] = [await aMember('Olga', 'organizer'), await aMember('Ana'), await aMember('Bo')]
  for (const { id } of [ana, bo]) valued(await setPersonTags(olga, typed(id, 'Guest speaker')))
  const find = async (q: string) => {
    const { people, similar } = valued(await getPeople(olga, peopleQuery.parse({ q })))
    return similar ? 'similar' : people.map(({ name }) => name)
  }
  expect(await find('SPEAKER')).toEqual(['Ana', 'Bo'])
  expect(await find('guest bo')).toEqual(['Bo'])
  expect(await find('%')).toEqual([])
})
