import { randomUUID } from 'node:crypto'
import { paths } from '#lib/paths'
import { withDatabase } from '#tests/bench/community'
import { addOrganizer } from '#tests/bench/members'
import { photoAsCover } from '#tests/bench/photo'
import { waitForRow } from '#tests/bench/poll'
import { meetingWithNotes, nextMeeting, type Site } from '#tests/bench/site'
import { visitorOf } from '#tests/bench/visitor'

/** Prepares one run of a job, and returns the part that is measured. */
export type Job = () => Promise<() => Promise<unknown>>

type Notes = { notes: { markdown: string; revision: number } }

const word = () => randomUUID().slice(0, 8)

/** What organizers, guests and chats ordinarily ask of a site with the sample, by name. */
export async function jobsOn(site: Site): Promise<Record<string, Job>> {
  const organizer = visitorOf(site, await addOrganizer(site))
  const [next, noted] = [await nextMeeting(site), await meetingWithNotes(site)]
  const api = (id: string, rest: string) => `/api/organize/events/${id}/${rest}`
  const query = (text: string, values: unknown[]) =>
    withDatabase(site.databaseUrl, (client) => client.query(text, values))
  const photo = await photoAsCover()
  const loadNewPicture = newPictureLoader(site)

  const page =
    (path: string): Job =>
    async () =>
    () =>
      organizer.get(path)

  /** The site's name is in every preview, so a new one makes the site draw again. */
  const preview =
    (path: string): Job =>
    async () => {
      await query('UPDATE "Site" SET "name" = $1', [`Coffee Chat ${word()}`])
      await organizer.get(paths.home())
      return () => loadNewPicture(path)
    }

  const cover: Job = async () => {
    await organizer.post(api(next.id, 'cover'), { action: 'shuffle' })
    return () => loadNewPicture(paths.mailCover(next.id))
  }

  const upload: Job = async () => {
    await organizer.post(api(noted.id, 'cover'), { action: 'remove' })
    return () => organizer.post(api(noted.id, 'cover'), photo)
  }

  const qrCode: Job = async () => {
    const place = { mode: 'in-person', place: 'Corner Cafe', timeZone: 'UTC' }
    const time = { date: '2099-01-08', startTime: '18:00', endTime: '19:00' }
    const { id } = await organizer.post<{ id: string }>('/api/organize/events', { title: word(), ...place, ...time })
    await organizer.post(api(id, 'status'), { action: 'publish' })

    const email = `${word()}@example.org`
    return async () => {
      await organizer.post(api(id, 'guests'), { action: 'add', name: 'Ana', email })
      await waitForQrCode(site, email)
    }
  }

  const publish: Job = async () => {
    await organizer.post(api(noted.id, 'notes'), { action: 'unpublish' })
    const { notes }: Notes = JSON.parse(await organizer.get(api(noted.id, 'notes')))
    const saved = { action: 'publish', revision: notes.revision, markdown: `${notes.markdown}\n\n${word()}` }
    return () => organizer.post(api(noted.id, 'notes'), saved)
  }

  const people = Array.from({ length: 500 }, (_, at) => `Guest ${at},guest${at}@example.org`)
  const list = { text: ['Name,Email', ...people].join('\n'), consent: 'agreed', source: 'Our form', dryRun: true }

  return {
    'an event’s preview': preview(paths.eventPicture(next.slug)),
    'the notes’ preview': preview(paths.notesPicture(noted.slug)),
    'the site’s preview': preview(paths.picture()),
    'a generated cover': cover,
    'an email with a QR code': qrCode,
    'a photo of 12 megapixels': upload,
    Help: page(paths.help()),
    'a search in Help': page(`${paths.help()}?q=how+do+I+cancel+an+event`),
    'a long page of Help': page(paths.help('recipes')),
    'a search': page(paths.search('retries and timeouts')),
    'the notes’ editor': page(paths.organizeNotesEditor(noted.id)),
    publishing: publish,
    'an export': page(paths.api.export()),
    'the preview of 500 people': async () => () => organizer.post(paths.api.import(), list),
  }
}

function waitForQrCode(site: Site, email: string): Promise<void> {
  return waitForRow(site, `SELECT FROM "LocalMail" WHERE "recipient" = $1 AND "html" LIKE '%data:image/png%'`, [email])
}

/** Makes a function that loads a picture as a visitor. It fails on one that it has had before, which may come from a cache. */
function newPictureLoader(site: Site): (path: string) => Promise<void> {
  const seen = new Set<string>()

  return async (path) => {
    const picture = await visitorOf(site).get(path)
    if (seen.has(picture)) throw new Error(`${path} was not drawn again.`)
    seen.add(picture)
  }
}
