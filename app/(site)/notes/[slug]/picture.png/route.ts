import { linkPreviewResponse } from '#app/link-preview-response'
import { notesPreviewContent } from '#components/events/link-preview-content.ts'
import { visitor } from '#lib/auth/actor'
import { getEvent } from '#lib/events/pages/queries'
import { handleErrors } from '#lib/http/handler/handle-json-route'
import { pictureNotFound } from '#lib/images/link-preview'
import { getNotes } from '#lib/notes/queries'
import { topicTitlesOf } from '#lib/notes/view'
import { getSite } from '#lib/site/queries'
import { slugParams } from '#lib/slugs'

type Context = { params: Promise<{ slug: string }> }

export const GET = handleErrors(async (request: Request, { params }: Context) => {
  const parsed = slugParams.safeParse(await params)
  const notes = parsed.success ? await getNotes(visitor, parsed.data.slug) : null
  const event = notes && (await getEvent(visitor, notes.event.slug))
  if (!event) return pictureNotFound()
  const facts = notesPreviewContent(event, await getSite(visitor), topicTitlesOf(notes.tree))
  return linkPreviewResponse(request, facts, event, notes.extras.photos[0])
})
