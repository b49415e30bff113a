import { zipSync } from 'fflate'
import { DomUtils, parseDocument } from 'htmlparser2'
import { renderToStaticMarkup } from 'react-dom/server'
import { beforeEach, expect, it } from 'vitest'
import type { z } from 'zod'
import { resourceFormValuesOf } from '#components/resources/library-form-values.ts'
import { ResourceForm } from '#components/resources/resource-form.tsx'
import { importFile } from '#domains/import/run/commands'
import { editResource as editOperation, readResource as readOperation } from '#domains/resources/api'
import { addResource, editResource, mergeResource, removeResource } from '#domains/resources/commands-resources'
import { type ResourceInput, resourceBody } from '#domains/resources/library/schema'
import { getResourceForEditor } from '#domains/resources/queries'
import { getLibrary, getPossibleDuplicates, getResourceById } from '#domains/resources/queries-library'
import { seedEmptySite } from '#domains/sample/seed'
import { filterListBySearch } from '#domains/search/queries'
import { type Member, visitor } from '#lib/auth/actor'
import { newId } from '#lib/ids'
import { exported } from '#tests/integration/support/community'
import { aMember, valued } from '#tests/support/community/factories'
import { resetDatabase } from '#tests/support/database/database'

// Takes each key of `resourceBody` through every place that has to know it. docs/recipes.md names those places.

type Name = keyof ResourceInput

/** For each field, a value that isn't its default, and a search that finds it. Null if search ignores the field. */
const examples: { [Field in Name]-?: { value: NonNullable<ResourceInput[Field]>; search: string | null } } = {
  title: { value: 'Quorums explained', search: 'explained' },
  otherNames: { value: ['The heron book', 'QE'], search: 'heron' },
  url: { value: 'https://walnut.example.org/quorums', search: 'walnut.example.org' },
  kind: { value: 'interview', search: 'kind:interview' },
  author: { value: 'Ana Okonkwo', search: 'Okonkwo' },
  year: { value: 1987, search: '1987' },
  line: { value: 'Majorities overlap.', search: 'overlap' },
  tags: { value: ['voting', 'replicas'], search: 'tag:replicas' },
  startHere: { value: true, search: null },
}

const names = Object.keys(resourceBody.shape) as Name[]
const filled = Object.fromEntries(Object.entries(examples).map(([name, { value }]) => [name, value])) as ResourceInput
const bare: ResourceInput = { title: 'Untitled', kind: 'book', line: '', tags: [] }

const apiAnswer = readOperation.answers[200] as z.ZodType
const apiBody = editOperation.body as z.ZodType<ResourceInput & { revision: number }>

let olga: Member
let id: string

beforeEach(async () => {
  await seedEmptySite('Tea')
  olga = await aMember('Olga', 'organizer')
  id = valued(await addResource(olga, bare)).id
  valued(await editResource(olga, id, filled))
})

const saved = async (which = id) => valued(await getResourceForEditor(olga, which))

/** What a browser sends for a form that nobody has touched. */
function submittedValuesOf(html: string): Record<string, string> {
  const controls = DomUtils.findAll(({ attribs }) => 'name' in attribs, parseDocument(html).children)
  const sent = controls.filter(({ attribs }) => attribs.type !== 'checkbox' || 'checked' in attribs)
  const entries = sent.map((control) => {
    const { name, value = 'on' } = control.attribs
    if (control.name === 'textarea') return [name, DomUtils.textContent(control)]
    if (control.name === 'input') return [name, value]
    return [name, DomUtils.findOne(({ attribs }) => 'selected' in attribs, control.children)?.attribs.value]
  })
  return Object.fromEntries(entries)
}

it('has an example of each field', () => {
  expect(Object.keys(examples).toSorted()).toEqual(names.toSorted())
})

it('shows each field in the form, and reads it back', async () => {
  const values = resourceFormValuesOf(await saved())
  const form = (
    <ResourceForm who={olga.id} action={async (state) => state} values={values} existingTags={[]} button="Save" />
  )
  expect(resourceBody.parse(submittedValuesOf(renderToStaticMarkup(form)))).toEqual(filled)
})

it('returns each field from the API, and takes it back', async () => {
  const read = apiAnswer.parse(valued(await getResourceById(id)))
  expect(read).toMatchObject(filled)
  expect(apiBody.parse(read)).toEqual({ ...filled, revision: 1 })
})

it('keeps each field that a program written for the first API leaves out', async () => {
  const { title, url, kind, author, year, line, tags } = filled
  const { revision, ...input } = apiBody.parse({ title, url, kind, author, year, line, tags, revision: 1 })
  valued(await editResource(olga, id, input, revision))
  expect(await saved()).toMatchObject({ ...filled, revision: 2 })
})

it('has each field in lists', async () => {
  expect((await getLibrary(visitor)).items).toMatchObject([filled])
  expect(valued(await getPossibleDuplicates(olga, newId(), filled.title))).toMatchObject([filled])
})

it.each(names.filter((name) => examples[name]?.search))('finds a resource once its %s is saved', async (name) => {
  const { value, search } = examples[name]
  const other = valued(await addResource(olga, bare))
  valued(await removeResource(olga, id))
  const found = async () => {
    const filter = await filterListBySearch(visitor, String(search), ['resource'])
    return filter?.similar ? [] : [...(filter?.ids ?? [])]
  }
  expect(await found()).toEqual([])

  valued(await editResource(olga, other.id, { ...bare, [name]: value }))
  expect(await found()).toEqual([other.id])
})

it('keeps each field in a merge', async () => {
  const into = valued(await addResource(olga, { ...bare, title: filled.title, kind: filled.kind }))
  valued(await mergeResource(olga, id, into.id))
  expect(await saved(into.id)).toMatchObject(filled)
})

it('exports and imports each field', async () => {
  const bytes = Buffer.from(zipSync(Object.fromEntries(await exported())))
  await resetDatabase()
  await seedEmptySite('A new site')
  valued(await importFile(null, { name: 'export.zip', bytes }, {}))
  expect((await getLibrary(visitor)).items).toMatchObject([filled])
})
