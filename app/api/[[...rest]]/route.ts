import { handle } from '#lib/http/handler/handle-json-route'
import { paths } from '#lib/paths'
import { fail } from '#lib/result'
import { t } from '#lib/translation/t'

const notFound = async () =>
  fail(
    'not-found',
    'not-found',
    t('There is nothing at this address. {path} lists all requests.', { path: paths.api.document() }),
  )

/** Answers unknown paths below /api, for which Next would otherwise render a page. */
export const GET = handle(null, notFound)
export const POST = handle(null, notFound)
