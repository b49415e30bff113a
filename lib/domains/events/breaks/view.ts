import { t } from '#lib/translation/t'

/** Why organizers are asked “Are you still meeting?”, in the email and on the site. */
export const quietSeriesText = (): string =>
  t(
    'The last two dates passed without attendance or notes, so we’ve stopped adding dates and inviting subscribers. Nothing is canceled, and no guest was told.',
  )
