import sharp from 'sharp'
import { expect, it } from 'vitest'
import { deleteAfterTest } from '#tests/site/support/delete-after-test'
import { decide } from '#tests/site/support/notes-review'
import { aPlainPage, type PlainPage } from '#tests/site/support/plain-page'
import { query } from '#tests/support/database/dump'
import { textOf } from '#tests/support/html'
import { aDraftToEdit, publishedNotes, type SiteNotes, signInAsNoteTaker } from '#tests/support/sites/notes'

const typed = (page: PlainPage) => page.field('Notes').value.replaceAll('\r\n', '\n')
const preview = (page: PlainPage) => page.find('section[aria-label]', 'Preview (not saved)')

async function aPhoto(background: string): Promise<File> {
  const photo = sharp({ create: { width: 300, height: 200, channels: 3, background } })
  return new File([new Uint8Array(await photo.png().toBuffer())], 'table.png', { type: 'image/png' })
}

async function aDraft(markdown: string) {
  const page = await aPlainPage('organizer')
  const notes = await aDraftToEdit(page.request, markdown)
  deleteAfterTest('Event', notes.id)
  return { page, notes }
}

async function openDraft(markdown: string) {
  const { page, notes } = await aDraft(markdown)
  await page.goto(notes.editor)
  return { page, notes }
}

/** Gives whoever last saved the notes an autosave, as their browser would. */
async function autosave({ id }: SiteNotes, markdown: string): Promise<void> {
  const insert = `INSERT INTO "TextVersion" ("id", "formId", "notesId", "revision", "authorId", "markdown")
    SELECT gen_random_uuid(), gen_random_uuid(), $1::uuid, "revision", "authorId", $2::text FROM "TextVersion"
    WHERE "notesId" = $1::uuid ORDER BY "revision" DESC LIMIT 1`
  await query(insert, id, markdown)
}

it('publishes nothing with “Save draft” after someone else has published, and keeps the changes of both', async () => {
  const { page, notes } = await openDraft('One\n\nTwo')
  const reader = await aPlainPage()
  await notes.save('Uno\n\nTwo', { slidesUrl: 'https://example.org/slides' })
  await notes.publish()

  page.fill('Notes', 'One\n\nNot for everyone')
  page.fill('People who came', '14')
  await page.press('Save draft')

  expect(page.text()).toContain('Someone else just published these notes.')
  expect(page.text('.notes-editor .badge')).toBe('Published')
  expect(page.findAll('button', 'Save draft')).toHaveLength(0)
  expect(page.text('[aria-label="Their changes"] ins')).toContain('Uno')
  expect(typed(page)).toBe('Uno\n\nNot for everyone')
  expect(page.field('Slides').value).toBe('https://example.org/slides')
  expect(page.field('People who came').value).toBe('14')
  expect(page.findAll('[aria-invalid="true"]')).toHaveLength(0)
  await reader.goto(notes.address)
  expect(reader.text('article')).toContain('Uno')
  expect(reader.source).not.toContain('Not for everyone')

  await page.press('Save')
  expect(page.text()).not.toContain('Someone else just')
  await reader.reload()
  expect(reader.text('article')).toContain('Not for everyone')
})

it('keeps the saved text where both changed the same lines, until you use your version', async () => {
  const { page, notes } = await openDraft('One\n\nBen said so\n\nThree\n\nFour')
  const overlaps = '[aria-label="You both changed these lines"] li'
  await notes.save('One\n\nThree\n\nVier')

  page.fill('Notes', 'One\n\nBen said so twice\n\nThree\n\nCuatro')
  await page.press('Save draft')
  expect(page.findAll(overlaps).map(textOf)).toEqual([
    expect.stringContaining('Ben said so twice'),
    expect.stringMatching(/Vier.*Cuatro/),
  ])
  expect(typed(page)).toBe('One\n\nThree\n\nVier')

  page.fill('Notes', 'Zero\n\nOne\n\nThree\n\nVier')
  await page.press('Use my version', page.find(overlaps, 'Cuatro'))
  expect(page.text(overlaps)).toContain('Ben said so twice')
  expect(typed(page)).toBe('Zero\n\nOne\n\nThree\n\nCuatro')

  await page.press('Save draft')
  expect(page.text('article')).toContain('Cuatro')
  expect(page.text('article')).not.toContain('Ben')
})

it('merges fields that a device kept from an older revision with what someone else has saved since', async () => {
  const { page, notes } = await openDraft('Said.')
  const other = await aPlainPage('organizer')
  await other.goto(notes.editor)
  other.upload('Photos', await aPhoto('red'))
  other.fill('Slides', 'https://example.org/slides')
  other.check('Chatham House Rule')
  await other.press('Save draft')

  // What the editor's script sends for such fields: the text's revision is current.
  page.find('[name="revision"]').setAttribute('value', String((await notes.read()).revision))
  page.find('[name="fieldsRevision"]').setAttribute('value', '0')
  page.upload('Photos', await aPhoto('teal'))
  await page.press('Save draft')
  expect(page.text()).toContain('Someone else just saved')

  await page.press('Save draft')
  expect(await notes.read()).toMatchObject({ photos: [{}, {}], slidesUrl: 'https://example.org/slides' })
  await page.follow('Edit notes')
  expect(page.field('Chatham House Rule').checked).toBe(true)
})

it('keeps a photo through a preview, and shows it to readers only once the notes are published', async () => {
  const { page, notes } = await openDraft('Ben said so')
  const reader = await aPlainPage()
  page.fill('Notes', 'Someone said so')
  page.upload('Photos', await aPhoto('teal'))
  await page.press('Preview')
  expect(textOf(preview(page))).toBe('Someone said so')

  const [photo = ''] = /\/pictures\/[\w-]+/.exec(page.field('Added so far').value) ?? []
  await page.press('Save draft')
  expect(page.text('.notice-success')).toBe('Saved.')
  expect((await reader.request.get(photo)).status()).toBe(404)

  await notes.publish()
  await reader.goto(notes.address)
  expect(reader.find('img[alt="Photo 1 of the event"]').getAttribute('src')).toContain(photo)
  expect((await reader.request.get(photo)).status()).toBe(200)
})

it('keeps a picture in the text from readers until the notes are published', async () => {
  const { page, notes } = await openDraft('Words')
  const reader = await aPlainPage()
  page.upload('Photos', await aPhoto('navy'))
  await page.press('Preview')
  const inMarkdown = page.field('Added so far').value
  const [picture = ''] = /\/pictures\/[\w-]+/.exec(inMarkdown) ?? []

  await notes.save(inMarkdown)
  expect((await reader.request.get(picture)).status()).toBe(404)
  await notes.publish()
  expect((await reader.request.get(picture)).status()).toBe(200)
})

it('shows the recording and the attendance to readers, and offers a recap', async () => {
  const { page, notes } = await openDraft('## Clocks\n\n- They drift')
  page.upload('Photos', await aPhoto('olive'))
  page.fill('Recording', 'https://example.org/video')
  page.fill('People who came', '14')
  await page.press('Save draft')
  expect(page.findAll('a', 'Watch the recording')).toHaveLength(1)

  await decide(page, 'Everyone on the web')
  await page.follow('Post a recap on LinkedIn')
  const post = new RegExp(`the 14 people[^]*• Clocks[^]*${notes.address}\n\nNext up: .+, on `)
  expect(page.field('Text of the post').value).toMatch(post)
  const recap = await page.request.get(page.find('details[open] img[alt*="its first photo"]').getAttribute('src') ?? '')
  expect(await sharp(await recap.body()).metadata()).toMatchObject({ height: 627 })

  await page.goto(notes.address)
  expect(page.find('a', 'Watch the recording').getAttribute('href')).toBe('https://example.org/video')
  expect(page.text()).toContain('14 came')
})

it('compares a version and restores it, and Enter then saves, although other buttons come before Save', async () => {
  const { page, notes } = await aDraft('Ben said so')
  await notes.save('Someone said so')
  await page.goto(notes.editor)

  await page.press(/./, page.find('li:last-child:has([name="compare"])'))
  expect(page.text('del')).toContain('Someone said so')
  await page.press('Restore this version')
  expect(page.text()).toContain('That version is in the editor.')
  expect(typed(page)).toBe('Ben said so')

  // Enter presses a form's first button, which has no words.
  expect(page.findAll('.notes-editor [type=submit]').map(textOf)[0]).toBe('')
  await page.press(/^$/, page.find('.notes-editor'))
  expect(page.text('article')).toContain('Ben said so')
})

it('shows notes in Preview and in the review as readers get them', async () => {
  const page = await aPlainPage('organizer')
  const notes = await publishedNotes(
    page.request,
    'Budgets',
    '## Limits\n\n- A note.\n- [ ] Count\n\nTakeaway: Cap early.',
  )
  deleteAfterTest('Event', notes.id)

  await page.goto(notes.address)
  const published = page.text('article')
  expect(published).toMatch(/Cap early\. A note\. To do/)

  await page.goto(notes.review)
  expect(page.text('article').replace(/Edit: Limits ?/, '')).toBe(published)

  await page.goto(notes.editor)
  await page.press('Preview')
  expect(textOf(preview(page))).toBe(published)
})

it('opens autosaved text in the editor, never for readers, until it is discarded', async () => {
  const { page, notes } = await aDraft('In the open')
  const reader = await aPlainPage()
  await notes.publish('In the open air')
  await autosave(notes, 'Half a thought')

  await reader.goto(notes.address)
  expect(reader.text('article')).toBe('In the open air')
  expect(reader.source).not.toContain('Half a thought')
  await page.goto(notes.review)
  expect(typed(page)).toBe('Half a thought')

  await page.press('Discard changes')
  expect(page.text()).toContain('Changes discarded.')
  // This tells the editor's script to drop what the device has kept.
  expect(page.url).toMatch(/done=discarded&at=./)
  expect(typed(page)).toBe('In the open air')
  expect(page.text()).not.toContain('We kept your unsaved changes.')
})

it('takes published notes back from the editor, without losing autosaved text', async () => {
  const { page, notes } = await aDraft('With the name')
  await notes.publish('With a name')
  await autosave(notes, 'Without the name')
  await page.goto(notes.review)

  await page.confirm('Unpublish')
  expect(page.text()).toContain('Unpublished. ')
  expect(typed(page)).toBe('Without the name')
})

it('leads a note-taker from the event’s page to the editor, where they save a draft', async () => {
  const { notes } = await aDraft('Said')
  const page = await aPlainPage()
  await signInAsNoteTaker(page.request, notes.id, 'Nora')
  await page.goto(`/events/${notes.slug}`)
  await page.follow('Edit notes')

  page.fill('Notes', 'Said and done')
  await page.press('Save draft')
  expect(page.text('.notice-success')).toBe('Saved.')
  expect(page.text('article')).toContain('Said and done')
  expect(page.text()).toContain('An organizer decides who can read it.')
  expect(page.findAll('[type=radio]')).toHaveLength(0)
})
