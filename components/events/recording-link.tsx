import { CirclePlay } from 'lucide'
import type { ReactNode } from 'react'
import { Icon } from '#components/ui/icon.tsx'
import { t } from '#lib/translation/t'

export function RecordingLink({ url }: { url: string }): ReactNode {
  return (
    <p className="flex items-center gap-2 font-semibold">
      <Icon of={CirclePlay} />
      <a href={url} rel="noopener nofollow" className="text-link">
        {t('Watch the recording')}
      </a>
    </p>
  )
}
