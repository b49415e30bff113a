import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import { cache, type ReactNode } from 'react'
import { notFoundPage } from '#app/guard'
import { titled } from '#components/layout/head.ts'
import { Page, PageHeader } from '#components/layout/page.tsx'
import { BacklinkSection } from '#components/resources/backlinks.tsx'
import { LibraryLinks } from '#components/resources/library-links.tsx'
import { ProposeLink } from '#components/resources/propose-link.tsx'
import { TagLinks } from '#components/resources/tag-links.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { currentActor } from '#lib/auth/current'
import { decodedPart, paths } from '#lib/paths'
import { getNextBoard, getResourcePage } from '#lib/resources/mentions/queries'
import { resourceKinds } from '#lib/resources/view'
import { pageNumber } from '#lib/text'

type Props = PageProps<'/resources/item/[slug]'>

const cached = cache(async (slug: string, page: number) => getResourcePage(await currentActor(), slug, page))

async function resourceOf({ params, searchParams }: Props) {
  return cached(decodedPart((await params).slug), pageNumber.parse((await searchParams).page))
}

export async function generateMetadata(props: Props): Promise<Metadata> {
  const resource = await resourceOf(props)
  if (!resource) return { title: 'Not found' }
  return {
    title: titled(resource.title),
    description: resource.line || `${resourceKinds[resource.kind].one} in our library.`,
    alternates: { canonical: paths.resource(resource.slug) },
  }
}

export default async function ResourcePage(props: Props): Promise<ReactNode> {
  const [resource, next] = await Promise.all([resourceOf(props), getNextBoard(await currentActor())])
  if (!resource) return notFoundPage('We can’t find that in our library. It may have been removed.')
  const { id, slug, kind, title, author, year, line, url, tags, mentions, related } = resource
  if (slug !== decodedPart((await props.params).slug)) redirect(paths.resource(slug))
  return (
    <Page>
      <PageHeader
        kicker={[resourceKinds[kind].one, author, year].filter(Boolean).join(' · ')}
        title={title}
        lead={line}
        actions={
          resource.mayEdit ? (
            <ButtonLink href={paths.organizeResource(id)} variant="secondary">
              Edit
            </ButtonLink>
          ) : null
        }
      />
      <div className="grid gap-x-16 gap-y-12 lg:grid-cols-[minmax(0,1fr)_20rem]">
        <div className="min-w-0">
          <div className="flex flex-wrap items-center gap-3">
            {url ? (
              <ButtonLink href={url} plain className="wrap-anywhere">
                Open on {URL.parse(url)?.hostname.replace(/^www\./, '')}
              </ButtonLink>
            ) : null}
            <ProposeLink title={title} next={next} variant={url ? 'secondary' : 'primary'}>
              Propose as a topic
            </ProposeLink>
          </div>
          <TagLinks tags={tags} className="mt-6" />
          <BacklinkSection title="Where it came up" backlinks={mentions} path={paths.resource(slug)} />
          {mentions.items.length === 0 && mentions.page === 1 ? (
            <p className="mt-10 text-muted">This hasn’t come up in our notes yet.</p>
          ) : null}
        </div>
        <LibraryLinks title="Related" links={related} />
      </div>
    </Page>
  )
}
