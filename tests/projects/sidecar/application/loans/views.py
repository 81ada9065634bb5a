from django.http import JsonResponse

from loans.models import Loan


def borrow(request):
    loan = Loan.objects.create(book=request.POST["book"])
    return JsonResponse({"id": loan.pk})
