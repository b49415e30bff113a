import { z } from 'zod'
import { isId } from '#lib/ids'
import { storedPictureUrl } from '#lib/markdown/links'
import { clearable, id, optional, optionalBoolean, prose, revisionNumber, webAddress } from '#lib/text/schemas'
import { maxPhotoAltLength } from '#lib/text/text-length'
import { t, tField, tLater } from '#lib/translation/t'

const maxPhotos = 24
const maxHeadCount = 100_000

const clearableField = <T extends z.ZodType>(schema: T) =>
  clearable(schema).describe('Null or an empty string removes the saved value. Omit the field to keep it.')

const photo = z.object({
  url: z.string().regex(storedPictureUrl, { error: tLater('That isn’t a picture on this site.') }),
  alt: prose(tField('What a photo shows'), maxPhotoAltLength, 'one'),
})

const wholeNumberMessage = () => t('Enter a number, such as 12.')

export const notesBody = z.object({
  markdown: prose(tField('The text'), 40_000),
  revision: revisionNumber,
  photos: z
    .array(photo)
    .max(maxPhotos, { error: tLater('You can add up to {max} photos.', { max: maxPhotos }) })
    .optional(),
  recordingUrl: clearableField(webAddress),
  slidesUrl: clearableField(webAddress),
  came: clearableField(
    z.coerce
      .number({ error: wholeNumberMessage })
      .int({ error: wholeNumberMessage })
      .min(1, { error: tLater('The minimum is {min, number}.', { min: 1 }) })
      .max(maxHeadCount, { error: tLater('Enter a number up to {max, number}.', { max: maxHeadCount }) }),
  ),
  board: z
    .object({ notesHidden: z.boolean().exactOptional(), chathamHouse: z.boolean().exactOptional() })
    .optional()
    .describe(
      'Privacy settings of the event’s board. Omit a setting to keep its value. But publishing a draft makes the board’s own notes private, unless `notesHidden` is false.',
    ),
})

/** Ids with spaces between them. */
export const idList = optional(z.string().transform((ids) => ids.split(' ').filter(isId)))

/** The board's items that were added in the editor. The text may no longer have them. */
export const addedIds = idList

/** Their texts, one a line. By these, the server finds an item that the board has forgotten since. */
export const addedTexts = optional(
  z
    .string()
    .max(100_000)
    .transform((texts) => texts.split(/\r?\n/)),
)

export const notesForm = notesBody.extend({
  addedIds,
  addedTexts,
  saveId: optional(id),
  emailsSubscribers: optionalBoolean,
})
export type NotesInput = z.output<typeof notesForm>

export const notesVisibility = z.enum(['draft', 'shared', 'published'])

const topicPlace = z.object({
  topicId: z.string().max(100),
  seen: notesVisibility.describe('The `visibility` that you read. Notes that have more readers by now aren’t saved.'),
  revision: optional(revisionNumber).describe(
    'The `revision` that you read. Your change is then merged with later ones, and brings back nothing that was cut.',
  ),
})
const topicText = topicPlace.extend({
  base: z
    .string()
    .overwrite((text) => text.replaceAll('\r\n', '\n'))
    .max(40_000)
    .describe('The topic’s `markdown` that you read.'),
  markdown: notesBody.shape.markdown.min(1, {
    error: tLater('A topic can’t be empty. To delete it, press “Edit notes”.'),
  }),
})
const topicTakeaway = topicPlace.extend({
  takeaway: prose(tField('The text'), 1_000, 'one').min(1, { error: tLater('Write the takeaway first.') }),
})

/** What a form has sent without getting an answer: the text for each save's id. One that was refused counts as empty. */
const sentTexts = (text: z.ZodString) => z.record(z.string(), text.catch('')).optional()

export const topicEdit = z.discriminatedUnion('kind', [
  topicText.extend({ kind: z.literal('text'), saveId: optional(id), sentTexts: sentTexts(topicText.shape.markdown) }),
  topicTakeaway.extend({
    kind: z.literal('takeaway'),
    saveId: optional(id),
    sentTexts: sentTexts(topicTakeaway.shape.takeaway),
  }),
])
export type TopicEdit = z.output<typeof topicEdit>

/** Which button submitted the notes editor's form. */
export const notesIntent = z.enum(['draft', 'save']).catch('draft')

export const notesActionBody = z.discriminatedUnion('action', [
  z.object({ action: z.literal('begin') }),
  z.object({ action: z.literal('close-board') }),
  z.object({ action: z.enum(['save', 'publish']), ...notesBody.shape }),
  topicText.extend({ action: z.literal('save-topic') }),
  topicTakeaway.extend({ action: z.literal('add-takeaway') }),
  z.object({
    action: z
      .literal('remove-private-text')
      .describe('Removes what `private-text` refuses from the saved notes, as a new revision.'),
  }),
  z.object({ action: z.literal('unpublish') }),
  z.object({ action: z.literal('send-now') }),
  z.object({
    action: z.literal('send-new-link').describe('Emails the link of shared notes to those who got an earlier one.'),
  }),
])
export type NotesAction = z.output<typeof notesActionBody>
