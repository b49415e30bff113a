import { expect, it } from 'vitest'
import { GET } from '#app/robots.txt/route'
import { seedEmptySite } from '#domains/sample/seed'
import { db } from '#lib/db/client'
import { env } from '#lib/env'

const readRobots = async () => (await GET(new Request(`${env().siteUrl}/robots.txt`))).text()

it('forbids everything, and names no sitemap, once the site is for members only', async () => {
  await seedEmptySite('Tea Club')
  expect(await readRobots()).toBe(
    `User-agent: *\nDisallow: /api/\nDisallow: /organize\n\nSitemap: ${env().siteUrl}/sitemap.xml\n`,
  )

  await db().site.updateMany({ data: { access: 'members' } })
  expect(await readRobots()).toBe('User-agent: *\nDisallow: /\n')
})
