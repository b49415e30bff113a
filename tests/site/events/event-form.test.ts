import { readFileSync } from 'node:fs'
import sharp from 'sharp'
import { expect, it } from 'vitest'
import { paths } from '#lib/paths'
import { chosenFiles } from '#tests/site/support/form-request'
import { hrefOf, isFolded } from '#tests/site/support/page-parts'
import { aPlainPage } from '#tests/site/support/plain-page'
import { aMeeting, query } from '#tests/support/database/dump'
import { uniqueTitle } from '#tests/support/sites/event-scenes'
import { post } from '#tests/support/sites/requests'

async function aPhoto(background: string): Promise<File> {
  const picture = sharp({ create: { width: 900, height: 600, channels: 3, background } })

  // The name ends wrongly, as after a careless rename.
  return new File([new Uint8Array(await picture.jpeg().toBuffer())], 'photo.png', { type: 'image/png' })
}

it('copies an event with the next number and its times', async () => {
  const [page, name] = [await aPlainPage('organizer'), uniqueTitle('Copied')]
  await page.goto(paths.organizeEvent((await aMeeting(`${name} #4`)).id))

  await page.follow('Copy event')
  expect(page.text()).toContain(`Copy of ${name} #4`)
  expect([page.field('Title').value, page.field('Start').value]).toEqual([`${name} #5`, '18:00'])

  page.fill('Date', '2098-03-13')
  await page.press('Save draft')
  expect(page.text('h1')).toContain(`${name} #5`)
})

it('publishes a draft, and asks before it unpublishes it and before it deletes it', async () => {
  const page = await aPlainPage('organizer')
  await page.goto(paths.organizeEvent((await aMeeting('Short-lived', { status: 'draft' })).id))

  await page.press(/^Publish/)
  expect(page.field('Link to the event').value).toContain('/events/')

  for (const [name, result] of [
    ['Unpublish', 'This is a draft.'],
    ['Delete draft', 'Deleted.'],
  ] as const) {
    await page.confirm(name)
    expect(page.text()).toContain(result)
  }
})

it('gives a series the privacy of the event that it repeats, without asking', async () => {
  const page = await aPlainPage('organizer')
  const { id } = await aMeeting(uniqueTitle('Private'), { chathamHouse: true, notesHidden: true })
  await page.goto(paths.organizeEventCopy(id))

  page.fill('Date', '2095-01-13')
  page.select('Repeats', 'Every month')
  page.select('New events', 'Save them as drafts')
  await page.press('Save draft')
  expect(page.findAll('input, select', 'Chatham House Rule')).toHaveLength(0)

  // Even if that event is gone by the time the series is saved.
  await query('DELETE FROM "Event" WHERE "id" = $1', id)
  await page.press('Create series')
  expect(page.text()).toContain('Series created.')

  const series = await page.request.get(new URL(page.url).pathname.replace('organize', 'api'))
  expect(await series.json()).toMatchObject({ chathamHouse: true, notesHidden: true })
})

it('keeps a cover through a refusal, and shows a draft’s pictures only to organizers until it is published', async () => {
  const [page, { request: visitor }] = [await aPlainPage('organizer'), await aPlainPage()]
  await page.goto('/organize/events/new')
  page.fill('Title', uniqueTitle('Pictured'))
  page.fill('Date', '2098-03-13')
  page.select('Format', 'In person')
  page.fill('Place', '')
  // The form suggests the latest event's settings, which are any other test's.
  page.select('New RSVPs', 'Get a seat right away')
  page.upload('Cover optional', await aPhoto('#a04020'))
  page.fill('What the cover shows', 'People around a table')
  await page.press('Save draft')
  expect(page.text()).toContain('We have your new picture.')

  page.fill('Place', uniqueTitle('Room'))
  await page.press('Save draft')
  await page.goto(hrefOf(page, 'Edit event'))
  page.upload('Photo optional', await aPhoto('#2040a0'))
  page.fill('What the photo shows', 'A blue door')
  await page.press('Save')

  await page.goto(hrefOf(page, 'View'))
  const address = page.url
  const cover = page.find('img[alt="People around a table"]').getAttribute('src') ?? ''
  expect(page.text()).toContain('Preview. Only organizers see this page.')
  expect(page.findAll('img[alt="A blue door"]')).toHaveLength(1)
  expect(page.find('meta[name=robots]').getAttribute('content')).toContain('noindex')
  expect(page.text('#rsvp')).toContain('Save a seat')
  for (const secret of [address, cover]) expect((await visitor.get(secret)).status(), secret).toBe(404)

  await page.press('Publish')
  expect(page.url).toContain('done=published')
  expect((await visitor.get(cover)).headers()).toMatchObject({
    'content-type': 'image/webp',
    'cache-control': expect.stringContaining('immutable'),
  })
  expect((await visitor.get(`${address}/picture.png`)).headers()['content-type']).toBe('image/png')

  await page.goto(address)
  expect(page.text()).not.toContain('Preview.')
  expect(page.findAll('img[alt="People around a table"]')).toHaveLength(1)
})

it('shuffles a generated cover with a checkbox, or by the API', async () => {
  const [page, { id }] = [await aPlainPage('organizer'), await aMeeting('Shuffled #12')]
  const openAndReadSeed = async () => {
    await page.goto(paths.organizeEdit(id))
    const address = page.find('img[alt^="The generated cover"]').getAttribute('src') ?? ''
    return Number(/-(\d+)-12\.svg$/.exec(address)?.[1])
  }
  const first = await openAndReadSeed()
  expect(first).not.toBeNaN()

  page.check('Shuffle the cover')
  await page.press('Save')
  expect(await openAndReadSeed()).toBe(first + 1)

  await post(page.request, `/api/organize/events/${id}/cover`, { action: 'shuffle' })
  expect(await openAndReadSeed()).toBe(first + 2)
})

it('gives an event a sponsor and a speaker despite a mistake, whom a copy keeps and the next event doesn’t', async () => {
  const [page, { id, slug }] = [await aPlainPage('organizer'), await aMeeting('Sponsored')]
  const first = () => page.find('fieldset', 'With 1')
  await page.goto(paths.organizeEdit(id))
  page.fill('Name 1', 'Acme & <Sons>')
  page.fill('One line', 'Buys the coffee', first())
  page.fill('Website', 'acme', first())
  chosenFiles.set(page.field('Portrait or logo', first()), [
    new File([readFileSync('public/icon-192.png')], 'acme.png'),
  ])
  page.fill('Name 2', '高橋 美咲')
  await page.press('Save')
  expect(page.descriptionOf('Website', first())).toContain('Start with https')
  expect(isFolded(first())).toBe(false)

  page.fill('Website', 'https://example.org/acme', first())
  await page.press('Save')
  await page.goto(`/events/${slug}`)
  expect(hrefOf(page, 'Acme & <Sons>')).toBe('https://example.org/acme')

  const structured = /<script type="application\/ld\+json"[^>]*>(.*?)<\/script>/.exec(page.source)?.[1]
  const { contributor } = JSON.parse(structured ?? '')
  expect(contributor).toMatchObject([{ name: 'Acme & <Sons>', description: 'Buys the coffee' }, { name: '高橋 美咲' }])
  expect((await page.request.get(`${contributor[0].image}?size=mail`)).headers()['content-type']).toBe('image/png')

  await page.goto(paths.organizeEventCopy(id))
  expect(page.field('Name 1').value).toBe('Acme & <Sons>')
  await page.goto(paths.organizePlanNext(id))
  expect([page.field('Title').value, page.field('Name 1').value]).toEqual(['Sponsored', ''])
})
