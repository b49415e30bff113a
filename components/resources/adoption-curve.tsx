import type { ReactNode } from 'react'
import { cx } from '#components/ui/cx.ts'
import { Table } from '#components/ui/table.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { type CurveStage, curveStages, stageOrder, type TagItem } from '#domains/resources/tags/view'
import { paths } from '#lib/paths'
import { t, tIn } from '#lib/translation/t'
import { TagLinks } from './tag-links.tsx'

/**
 * The SVG points for one slice of the bell curve, in a 100 by 100 box. Each adoption stage has a slice that is one
 * standard deviation wide. The third stage's slice ends at the curve's peak.
 */
function bellCurvePoints(stage: number): string {
  const points = Array.from({ length: 11 }, (_, step) => {
    const deviations = stage - 3 + step / 10
    return `${step * 10},${(98 - 94 * Math.exp(-(deviations ** 2) / 2)).toFixed(1)}`
  })
  return points.join(' ')
}

type CurveSliceProps = { at: number; upright?: boolean; className: string }

/** One stage's part of the bell curve, stretched to its box. `upright` rotates it, so that it runs down the page. */
function CurveSlice({ at, upright = false, className }: CurveSliceProps): ReactNode {
  const line = bellCurvePoints(at)
  return (
    <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true" className={className}>
      <g transform={upright ? 'matrix(0 1 -1 0 100 0)' : undefined}>
        <polygon points={`0,100 ${line} 100,100`} />
        <polyline points={line} className="fill-none stroke-rim" strokeWidth="2" vectorEffect="non-scaling-stroke" />
      </g>
    </svg>
  )
}

/** The adoption curve with a link for each tag that has a stage, and the same data as a table. */
export function AdoptionCurve({ tags }: { tags: readonly TagItem[] }): ReactNode {
  const placed = stageOrder.map((stage) => ({ stage, here: tags.filter((tag) => tag.stage === stage) }))
  return (
    <>
      <ol aria-label={t('Adoption curve')} className="card grid md:grid-cols-5 md:grid-rows-[minmax(16rem,auto)_auto]">
        {placed.map(({ stage, here }, at) => (
          <li
            key={stage}
            className="relative grid min-h-24 min-w-0 content-start gap-y-2 border-line max-md:py-3 max-md:pl-24 max-md:not-first:border-t md:row-span-2 md:grid-rows-subgrid md:not-first:border-l"
          >
            <div className="md:order-last md:px-3">
              <h3 className="text-body">{curveStages()[stage].name}</h3>
              <p className="text-fine text-muted">{curveStages()[stage].who}</p>
            </div>
            <div className="flex items-end md:relative md:p-3">
              <CurveSlice at={at} upright className="absolute top-0 left-0 h-full w-20 fill-rim-soft md:hidden" />
              <CurveSlice at={at} className="absolute inset-0 size-full fill-rim-soft max-md:hidden" />
              <TagLinks tags={here} className="relative [&_.chip]:border-line [&_.chip]:bg-surface" />
            </div>
          </li>
        ))}
      </ol>
      <details className="fold mt-4">
        <summary>{t('Show as a table')}</summary>
        <Table
          caption={t('Adoption curve')}
          columns={[
            { label: t('Tag') },
            { label: tIn('on the adoption curve', 'Place') },
            { label: t('In the library'), end: true },
          ]}
          rows={placed.flatMap(({ stage, here }) =>
            here.map(({ key, name, uses }) => ({
              key,
              cells: [
                <TextLink key="tag" href={paths.tag(name)} className="wrap-anywhere">
                  <bdi>{name}</bdi>
                </TextLink>,
                curveStages()[stage].name,
                uses,
              ],
            })),
          )}
        />
      </details>
    </>
  )
}

export function AdoptionStage({ stage }: { stage: CurveStage }): ReactNode {
  return (
    <div className="max-w-72">
      <div className="mb-3 grid grid-cols-5">
        {stageOrder.map((each, at) => (
          <CurveSlice key={each} at={at} className={cx('h-20 w-full', each === stage ? 'fill-rim' : 'fill-rim-soft')} />
        ))}
      </div>
      <p className="font-semibold">{curveStages()[stage].name}</p>
      <p className="text-muted">{curveStages()[stage].who}</p>
      <p className="mt-2">
        <TextLink href={`${paths.tags()}#curve`}>{t('See the whole curve')}</TextLink>
      </p>
    </div>
  )
}
