import { expect, it } from 'vitest'
import { searchSite } from '#domains/search/queries'
import { visitor } from '#lib/auth/actor'
import { db } from '#lib/db/client'
import { valued } from '#tests/support/community/factories'

const pathsFor = async (text: string) => valued(await searchSite(visitor, text)).results.map(({ href }) => href)

it('doesn’t lead from a popular topic back to About', async () => {
  await db().site.create({
    data: { name: 'Coffee', tagline: 'For gardeners', topics: ['Composting'], frequency: '', timeZone: 'UTC' },
  })

  expect(await pathsFor('gardeners')).toEqual(['/about'])
  expect(await pathsFor('Composting')).toEqual([])
})
